# The commands of the lab. make builds the lab's program, and passes on the goal and the variables that you type.
# simulations/docs/commands.md lists all commands, also without make. This file must work with GNU make 3.81.
# The names of its own variables have a hyphen, because a typed variable with the same name would replace them.
.DEFAULT_GOAL := help
.SUFFIXES:

LAB := .build/lab
COMPILE := sh simulations/locklab/compile.sh

# The lab prints this before its commands.
export LAB_PROGRAM := make

# make names a goal that fails, and an address can contain a password.
ifneq ($(findstring :,$(MAKECMDGOALS))$(findstring @,$(MAKECMDGOALS)),)
$(error An address needs its name, without spaces: REDIS_URL=redis://HOST:PORT)
endif

# make room packs the modules into this folder, for computers without a network.
MODULES := .build/modules
ifneq ($(wildcard $(MODULES)),)
export GOPROXY := file://$(shell pwd | sed -f simulations/locklab/url.sed)/$(MODULES),$(shell GOTOOLCHAIN=local go env GOPROXY 2> /dev/null)
endif

# $(call setting-of,NAME,name) returns a variable that make reads itself. It can also be typed in lower case.
setting-of = $(if $(filter command,$(origin $2)),$($2),$($1))

# These settings make compiling much faster: they omit debug information, and turn off inlining in the Redis clients. They are
# exported, so that the go commands that the lab starts use the same compiled packages. A judged lock does not get GOGC, and
# benchmarks measure the default build. GOFLAGS and GOGC in the environment take precedence, but "make test GOFLAGS=-v" replaces
# all flags, so that Go compiles everything again.
#
# With -trimpath, clones and temporary copies share compiled packages. Stack traces then show import paths instead of folders,
# and .build/lab finds the source code only if the program or the working folder is in a clone. The first make judge for a lock
# in another module compiles the packages of the lab once more.
#
# To share compiled packages with your own go test, or to use a debugger, set FAST_BUILD=0 in the environment and delete
# .build/lab.
FAST_BUILD ?= $(if $(filter bench bench-explore,$(MAKECMDGOALS)),0,1)
ifneq ($(call setting-of,FAST_BUILD,fast_build),0)
user-flags := $(shell GOTOOLCHAIN=local go env GOFLAGS 2> /dev/null)
export GOFLAGS := -gcflags=all=-dwarf=false '-gcflags=github.com/redis/...=-dwarf=false -l' -ldflags=-w -trimpath $(user-flags)
export GOGC ?= 400
endif

# Values reach the lab through the environment, so that make neither quotes nor prints them. A shell cannot read a name
# with a hyphen, so such a variable is exported under another name.
shell-quote = '$(subst ','\'',$1)'
shell-name = $(subst -,_HYPHEN_,$1)
typed-names := $(foreach any-name,$(.VARIABLES),$(if $(filter command,$(origin $(any-name))),$(any-name)))
$(foreach a-name,$(typed-names),$(if $(findstring -,$(a-name)),$(eval export $(call shell-name,$(a-name)) = $$($(a-name)))))
typed-variables = $(foreach a-name,$(typed-names),"$(a-name)=$$$(call shell-name,$(a-name))")
build-lab = sh simulations/locklab/build.sh $(LAB)
run-lab = $(LAB) --make $(call shell-quote,$@) $(call shell-quote,$(MAKECMDGOALS)) $(strip $(typed-variables))

lab-targets := next shop payment job progress race matrix beyond report explore replay play judge docs growth
.PHONY: $(lab-targets) lab has-go help help-more test test-stages

$(lab-targets): lab ; @$(run-lab)
stage%:         lab ; @$(run-lab)
diff%:          lab ; @$(run-lab)
exercise%:      lab ; @$(run-lab)
hint%:          lab ; @$(run-lab)
watch%:         lab ; @$(run-lab)
compare%:       lab ; @$(run-lab)
reset%:         lab ; @$(run-lab)
carry%:         lab ; @$(run-lab)

# A shell does not complete patterns, so these lines name the targets.
stage0 stage1 stage2 stage3 stage4 stage5 diff2 diff3 diff4 diff5 carry2 carry3 carry4 carry5:
$(foreach a-verb,exercise hint watch compare reset,$(addprefix $(a-verb),1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16)):

# The lab suggests the right goal for a typing mistake.
.DEFAULT:
	@$(build-lab) && $(run-lab)

lab:
	@$(build-lab)

has-go:
	@sh simulations/locklab/check-go.sh

in-chinese = $(filter zh% zH% Zh% ZH%,$(call setting-of,LAB_LANG,lab_lang))

help help-more:
	@cat simulations/internal/ui/commands/help/$@$(if $(in-chinese),.zh-CN).txt

# Exercises are left out, because a reader's solution may not compile yet.
PACKAGES = $(shell go list -e ./... | grep -v /exercise)
test: has-go
	@echo '$(if $(in-chinese),正在运行快速测试，编译完成后大约需要一分钟……,Running the quick tests. They take about a minute after the first build ...)'
	@$(COMPILE) -test $(PACKAGES)
	@go test -short -vet=off $(PACKAGES)

course-packages = $(wildcard ./stage[1-5]_*) ./simulations
test-stages: has-go
	@echo '$(if $(in-chinese),正在测试五个阶段和故障场景……,Testing the five stages and the races ...)'
	@$(COMPILE) -test $(course-packages)
	@go test -vet=off $(course-packages)

include .ci/maintainers.mk
