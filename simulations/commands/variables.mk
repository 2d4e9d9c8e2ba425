# Checks the command line before any target runs, and accepts its variables in other spellings, as spelling.go does.
# Messages name variables, and never show a value: it could contain a password. This file must work with GNU make 3.81.
# Its functions have a hyphen in their names, because a variable of the command line with the same name would replace them.

# These count for every target.
SETTINGS := LAB_LANG REDIS_URL NO_COLOR FAST_BUILD SLOW_FLAGS

# Another make passes its own variables on as if they were typed. Under it, only the exact names count.
ifeq ($(MAKELEVEL),0)
TYPED := $(sort $(foreach any-name,$(.VARIABLES),$(if $(filter command,$(origin $(any-name))),$(any-name))))
else
TYPED :=
endif

shell-quote = '$(subst ','\'',$1)'

# Go finds what a word that make does not know was meant to be. Before version 4.4, $(shell) gets no exported variables.
TYPO = GOFLAGS=$(call shell-quote,$(GOFLAGS)) go run ./simulations/internal/typo

# With typed names and right names, these return "typed:RIGHT" for each other spelling, and for each typing mistake.
other-spellings = $(if $(strip $1),$(shell awk -f simulations/commands/spellings.awk $(call shell-quote,$1) $2))
typing-mistakes = $(if $(strip $1),$(shell $(TYPO) variable $(call shell-quote,$1) '$2'))
typed-name = $(firstword $(subst :, ,$1))
right-name = $(lastword $(subst :, ,$1))

# $(call print-message,MESSAGE,TEXT,TEXT) prints the message of that name; refuse-with also ends make.
print-message = $(shell printf '$($1)\n' $(if $2,$(call shell-quote,$2)) $(if $3,$(call shell-quote,$3)) >&2)
refuse-with = $(call print-message,$1,$2,$3)$(error $(NOTHING_RUN))
refuse-if-any = $(if $2,$(call refuse-with,$1,$2))

# $(call accept-spellings,NAMES) sets these variables from their other spellings: "fault=1" sets FAULTS.
accept-spellings = $(foreach pair,$(call other-spellings,$(filter-out $1,$(TYPED)),$1),$(call rename-variable,$(call typed-name,$(pair)),$(call right-name,$(pair))))
rename-variable = $(if $(filter $2,$(TYPED)),$(eval TWICE := $2))$(eval override $2 = $$($1))$(eval export $2)$(eval TYPED := $(filter-out $1,$(TYPED)) $2)

$(strip $(call accept-spellings,$(SETTINGS)))

# The rest of the Makefile sees only "zh" and "en".
ifneq ($(filter zh% zH% Zh% ZH%,$(LAB_LANG)),)
override LAB_LANG := zh
NO_VARIABLE := 没有变量 %s。你想输入的是 %s 吗？
TWO_VALUES := 变量 %s 有两个值。
NO_NAME := 每个值前面都要写变量名，中间不能有空格，例如 STAGE=2 或 REDIS_URL=redis://…
NUMBER_APART := 你想输入的是 "make %s" 吗？
NOT_USED := 注意："make %s" 不使用变量 %s。
USED := 它使用的变量：\n  %s\n  %s
NOTHING_RUN := 没有运行任何命令
else
NO_VARIABLE := There is no variable %s. Did you mean %s?
TWO_VALUES := There are two values for %s.
NO_NAME := Each value needs its name, without spaces: STAGE=2, or REDIS_URL=redis://...
NUMBER_APART := Did you mean "make %s"?
NOT_USED := Note: "make %s" does not use %s.
USED := It uses these variables:\n  %s\n  %s
NOTHING_RUN := nothing was run
NO_LANGUAGE := LAB_LANG can be zh, for Chinese, or en. The output is in English.
$(if $(filter-out en% eN% En% EN%,$(LAB_LANG)),$(call print-message,NO_LANGUAGE))
override LAB_LANG := en
endif
export LAB_LANG

# The rest needs the lists of the table, so the Makefile expands CHECK_COMMAND_LINE after its rules.
GOALS = $(or $(MAKECMDGOALS),help)
ALL_GOALS = $(TARGETS) help lab check-% update-api
UNKNOWN_AFTER_GOAL = $(filter-out $(ALL_GOALS),$(wordlist 2,$(words $(GOALS)),$(GOALS)))

# $(call variables-of-goals,SUFFIX) returns the variables of the goals. With "-lock", it returns those for a lock of the user.
variables-of-goals = $(foreach target,$(TARGETS),$(if $(filter $(target),$(GOALS)),$(or $(READS_$(subst %,,$(target))$1),$(READS_$(subst %,,$(target))))))
READ = $(strip $(call variables-of-goals,$(if $(value LOCK)$(value PROGRAM)$(value JAVA_LOCK),-lock)))
UNUSED = $(filter-out $(READ) $(SETTINGS) $(TOOL_VARIABLES) LAB LAB_PROGRAM PACKAGES MAKE%,$(TYPED))
MISSPELLED = $(firstword $(call typing-mistakes,$(filter-out $(VARIABLES),$(UNUSED)),$(call variables-of-goals,) $(call variables-of-goals,-lock) $(SETTINGS)))

# In "make play 2", make would play stage 1 before it finds no target 2. Its own error would also show an address.
NAMELESS = $(if $(READ),$(UNKNOWN_AFTER_GOAL))$(findstring :,$(GOALS))$(findstring @,$(GOALS))

# The right form of a line with a number apart, such as "exercise2" for "exercise 2".
MEANT = $(if $(UNKNOWN_AFTER_GOAL),$(shell $(TYPO) target $(call shell-quote,$(GOALS))))

# An unused variable is no error, because it may be meant for a program that the lab starts.
define CHECK_COMMAND_LINE
$(call accept-spellings,$(VARIABLES))
$(call refuse-if-any,NUMBER_APART,$(MEANT))
$(if $(NAMELESS),$(call refuse-with,NO_NAME))
$(call refuse-if-any,TWO_VALUES,$(TWICE))
$(foreach pair,$(MISSPELLED),$(call refuse-with,NO_VARIABLE,$(call typed-name,$(pair)),$(call right-name,$(pair))))
$(if $(and $(UNUSED),$(filter $(ALL_GOALS),$(GOALS))),
	$(call print-message,NOT_USED,$(GOALS),$(UNUSED))
	$(if $(READ),$(call print-message,USED,$(wordlist 1,8,$(READ)),$(strip $(wordlist 9,99,$(READ)) LAB_LANG REDIS_URL NO_COLOR))))
endef
