# The commands of the lab. simulations/commands/table.go lists them; make docs writes the help and the rules
# between "begin" and "end" from it. Without make: simulations/docs/commands.md.
.DEFAULT_GOAL := help
.PHONY: help lab

LAB := .build/lab
COMPILE := simulations/locklab/compile.sh

# The lab prints this before its commands.
export LAB_PROGRAM := make

# This comes first, because it sets LAB_LANG and FAST_BUILD from their other spellings.
include simulations/commands/variables.mk

# The modules that make room packs, for computers without a network.
MODULES := .build/modules
ifneq ($(wildcard $(MODULES)),)
export GOPROXY := file://$(shell pwd | sed -f simulations/commands/url.sed)/$(MODULES),$(shell go env GOPROXY)
endif

# Compiling takes much less time without debug information, without inlining in the Redis clients, and with fewer
# garbage collections. With -trimpath, clones and temporary copies share their compiled packages. The settings are
# exported, so that the go commands that the lab starts use the same compiled packages. Benchmarks measure the default
# build.
FAST_BUILD ?= $(if $(filter bench bench-explore,$(MAKECMDGOALS)),0,1)
ifneq ($(FAST_BUILD),0)
USER_GOFLAGS := $(shell GOTOOLCHAIN=local go env GOFLAGS 2> /dev/null)
export GOFLAGS := -gcflags=all=-dwarf=false '-gcflags=github.com/redis/...=-dwarf=false -l' -ldflags=-w -trimpath $(USER_GOFLAGS)
export GOGC ?= 400
endif

# Exercises are left out, because a reader's solution may not compile yet.
ALL_PACKAGES = $(shell go list -e ./... | grep -v /exercise)

# Tests on real servers take minutes and have a target of their own: test-redis.
PACKAGES = $(filter-out %/realredis,$(ALL_PACKAGES))

# The built-in rules would look for a stage.c. GNU make 3.81 ignores the flag here, and needs the empty list.
MAKEFLAGS += --no-builtin-rules
.SUFFIXES:

# What this file prints. The lab prints the rest.
ifeq ($(filter zh%,$(LAB_LANG)),)
NO_TARGET := There is no "make %s".
NEAREST := There is no "make %s". Did you mean "make %s"?
ALL_TARGETS := "make help" lists all commands.
FIRST_BUILD := The first time, Go downloads and builds what the lab needs: a minute or two.
NEXT_BUILD := Building the lab, because its source code has changed ...
CHANGED_STAGE := You have changed a stage. Correct it, or restore all stages but no exercise:
BUILD_PEERS := Building the adapters of the libraries, and running the races ...
MEASURE := Measuring the locks on a Redis server: this takes minutes ...
TEST_STAGES := Testing the five stages and the races ...
TEST := Running the quick tests of every package: this takes a few minutes ...
TEST_REDIS := Testing on real Redis servers: this takes minutes ...
NO_COMPILER := Without a C compiler, no test runs with the race detector.
SOAK := Killing random processes on a real server: this takes a minute ...
PACK := Packing the last commit and the modules that it needs ...
CHECK := Checking the code and the documents: this takes minutes ...
MEASURE_EXPLORER := Measuring the speed of the explorer ...
NO_SERVER := redis-server is not installed (apt-get install redis-server, or brew install redis).
NO_POSTGRES := PostgreSQL is not installed (apt-get install postgresql): its tests are skipped.
NO_SERVER_COLUMN := Without redis-server, some races are not run.
else
NO_TARGET := 没有命令 "make %s"。
NEAREST := 没有命令 "make %s"。你想输入的是 "make %s" 吗？
ALL_TARGETS := 用 "make help" 查看所有命令。
FIRST_BUILD := 第一次运行时，Go 要下载并编译所需的代码，需要一两分钟。
NEXT_BUILD := 源代码有改动，正在重新编译……
CHANGED_STAGE := 你修改了某个阶段。请改正它，或者还原所有阶段（练习不受影响）：
BUILD_PEERS := 正在编译各个库的适配代码，并运行故障场景……
MEASURE := 正在 Redis 服务器上测量每把锁的开销，需要几分钟……
TEST_STAGES := 正在测试五个阶段和故障场景……
TEST := 正在运行所有包的快速测试，需要几分钟……
TEST_REDIS := 正在真实的 Redis 上测试，需要几分钟……
NO_COMPILER := 没有 C 编译器，测试时不做竞态检测。
SOAK := 正在真实的 Redis 上随机终止进程，持续一分钟……
PACK := 正在打包最新的提交和它依赖的模块……
CHECK := 正在检查代码和文档，需要几分钟……
MEASURE_EXPLORER := 正在测量探索器的速度……
NO_SERVER := 没有安装 redis-server（apt-get install redis-server 或 brew install redis）。
NO_POSTGRES := 没有安装 PostgreSQL（apt-get install postgresql），跳过相关测试。
NO_SERVER_COLUMN := 没有安装 redis-server，有些故障场景不会运行。
endif

.DEFAULT:
	@typed='$(subst ','\'',$@)'; nearest=$$($(TYPO) target "$$typed"); \
	{ if [ -n "$$nearest" ]; then printf '$(NEAREST)\n' "$$typed" "$$nearest"; else printf '$(NO_TARGET)\n' "$$typed"; fi; \
	echo '$(ALL_TARGETS)'; } >&2; exit 1

# begin make-help
ifeq ($(filter zh%,$(LAB_LANG)),)
help:
	@echo 'Lessons    make next                           do the next step of the course'
	@echo '           make stage1                         read the first of five lessons'
	@echo '           make diff2                          show what stage 2 changes'
	@echo '           make shop                           use a lock; then payment and job'
	@echo 'Exercises  make exercise1                      test the lock that you wrote'
	@echo '           make hint1 N=2                      show the second of three hints'
	@echo '           make watch1                         test it after every change'
	@echo '           make compare1                       compare it with a correct lock'
	@echo '           make reset1                         start again, and keep your files'
	@echo '           make progress                       show which exercises are done'
	@echo 'Races      make race RACE=gc-pause STAGE=2     run one race on one lock'
	@echo '           make race                           list all races and locks'
	@echo '           make matrix                         run every race on every stage'
	@echo '           make beyond                         show locks beyond stage 5'
	@echo '           make report                         write all runs to a web page'
	@echo '           make peers                          test redsync and other libraries'
	@echo 'Explorer   make explore STAGE=3                try every interleaving of a lock'
	@echo '           make replay STAGE=2 SCHEDULE=AAAtBA repeat one run'
	@echo '           make play STAGE=2                   break a lock in a game'
	@echo 'Your lock  make judge LOCK=../my-project/lock  test your own lock'
	@echo 'Project    make test-stages                    test stages and races: seconds'
	@echo '           make test                           run the quick tests: a minute'
	@echo '           make help-more                      list checks, costs and documents'

help-more:
	@echo 'Tests      make test-redis                     test on real servers: minutes'
	@echo '           make soak                           kill random processes: a minute'
	@echo '           make check                          run all tests and checks: minutes'
	@echo 'Costs      make bench                          measure each lock: minutes'
	@echo 'Workshop   make room                           pack the lab for use offline'
	@echo 'Documents  make docs                           update the generated documents'
	@echo '           make growth                         count the schedules: minutes'
	@echo '           make bench-explore                  measure the speed of the explorer'
else
help:
	@echo '课程       make next                           继续课程的下一步'
	@echo '           make stage1                         阅读第 1 课，共 5 课'
	@echo '           make diff2                          查看第 2 阶段改了哪些代码'
	@echo '           make shop                           学习用锁，之后是 payment 和 job'
	@echo '练习       make exercise1                      测试你写的锁'
	@echo '           make hint1 N=2                      查看第 2 条提示，共 3 条'
	@echo '           make watch1                         每次保存文件后自动测试'
	@echo '           make compare1                       与一把正确的锁对比'
	@echo '           make reset1                         重新开始，保留你的文件'
	@echo '           make progress                       查看练习进度'
	@echo '故障场景   make race RACE=gc-pause STAGE=2     在一把锁上运行一个故障场景'
	@echo '           make race                           列出所有故障场景和锁'
	@echo '           make matrix                         在每把锁上运行所有故障场景'
	@echo '           make beyond                         比第 5 阶段功能更多的锁'
	@echo '           make report                         把所有运行写成网页'
	@echo '           make peers                          用同样的场景测试 redsync 等库'
	@echo '探索器     make explore STAGE=3                穷举一把锁的所有执行顺序'
	@echo '           make replay STAGE=2 SCHEDULE=AAAtBA 复现一次运行'
	@echo '           make play STAGE=2                   游戏：由你决定执行顺序，让锁出错'
	@echo '你的锁     make judge LOCK=../my-project/lock  测试你自己的锁'
	@echo '项目       make test-stages                    测试五个阶段和故障场景（几秒）'
	@echo '           make test                           运行快速测试（一分钟）'
	@echo '           make help-more                      更多命令：检查、开销、文档'

help-more:
	@echo '测试       make test-redis                     在真实的 Redis 上测试（几分钟）'
	@echo '           make soak                           随机终止进程，持续一分钟'
	@echo '           make check                          运行全部测试和检查（几分钟）'
	@echo '开销       make bench                          测量每把锁的开销（几分钟）'
	@echo '工作坊     make room                           打包，供离线使用'
	@echo '文档       make docs                           更新自动生成的文档内容'
	@echo '           make growth                         统计执行顺序的数量（几分钟）'
	@echo '           make bench-explore                  测量探索器的速度'
endif
# end

STAGE_FILES := "stage*" ":^*/exercise*"

# Go is asked to build the lab's program only if a file has changed, because that alone takes a second.
lab:
	@if [ ! -e $(LAB) ]; then echo '$(FIRST_BUILD)' >&2; \
	elif changed=$$(find go.mod go.sum stage* simulations -type d -name 'exercise*' -prune \
		-o -cnewer $(LAB) ! -name '*.md' -print) && [ -z "$$changed" ]; then exit 0; \
	else echo '$(NEXT_BUILD)' >&2; fi; \
	mkdir -p .build && touch .build/started && sh $(COMPILE) ./simulations/locklab && \
	go build -o $(LAB) ./simulations/locklab && touch -r .build/started $(LAB) || \
	{ [ -z "$$(git status --porcelain -- $(STAGE_FILES) 2> /dev/null)" ] || printf '%s\n' '$(CHANGED_STAGE)' '  git checkout HEAD -- $(STAGE_FILES)' >&2; exit 1; }

# A lock of the user: the folder of a Go package, the command of a program in another language, or a class in Java.
THEIRS = $${PROGRAM:+PROGRAM=$$PROGRAM}$${JAVA_LOCK:+JAVA_LOCK=$$JAVA_LOCK JAVA_CP=$$JAVA_CP}$$LOCK

# begin make-rules
TARGETS := next stage% diff% shop payment job exercise% hint% watch% compare% reset% progress race matrix beyond report peers explore replay play judge test-stages test help-more test-redis soak check bench room docs growth bench-explore
.PHONY: next shop payment job progress race matrix beyond report peers explore replay play judge test-stages test help-more test-redis soak check bench room docs growth bench-explore
VARIABLES := ACTORS CASE EXPIRIES FAULTS FORMAT HANDLER JAVA_CP JAVA_LOCK LOCK MOVES N PROGRAM PROMISES RACE RULES SAMPLE SAVE SCHEDULE SHOW STAGE
export $(VARIABLES)
TOOL_VARIABLES := GO% CGO_% CC CXX %PATH %HOME %_PROXY %_proxy LC_% TERM TMPDIR TZ SHELL REQUIRE_% JAVA_TOOL_OPTIONS NODE_%
READS_next := STAGE
READS_stage := SHOW
READS_diff := SHOW
READS_shop := HANDLER CASE SHOW
READS_payment := SHOW
READS_job := SHOW
READS_exercise := RACE SCHEDULE SHOW
READS_hint := N
READS_race := RACE STAGE
READS_matrix := STAGE
READS_report := STAGE SCHEDULE
READS_peers := RACE SAVE
READS_explore := STAGE ACTORS EXPIRIES FAULTS SAMPLE
READS_replay := STAGE SCHEDULE ACTORS PROMISES
READS_play := STAGE MOVES ACTORS EXPIRIES FAULTS PROMISES
READS_judge := LOCK PROGRAM JAVA_LOCK JAVA_CP ACTORS EXPIRIES FAULTS PROMISES FORMAT RULES SHOW
READS_replay-lock := LOCK PROGRAM JAVA_LOCK JAVA_CP RACE SCHEDULE PROMISES ACTORS
READS_play-lock := LOCK PROGRAM JAVA_LOCK JAVA_CP MOVES ACTORS EXPIRIES FAULTS PROMISES
READS_report-lock := LOCK PROGRAM JAVA_LOCK JAVA_CP ACTORS EXPIRIES FAULTS PROMISES
READS_bench := SAVE

next: lab
	@$(LAB) next "$$STAGE"

stage%: lab
	@$(LAB) lesson "$*" "$$SHOW"

diff%: lab
	@$(LAB) diff "$*" "$$SHOW"

shop: lab
	@$(LAB) shop "$$HANDLER" "$$CASE" "$$SHOW"

payment: lab
	@$(LAB) payment "$$SHOW"

job: lab
	@$(LAB) job "$$SHOW"

exercise%: lab
	@$(LAB) exercise "$*" "$$RACE$$SCHEDULE" "$$SHOW"

hint%: lab
	@$(LAB) hint "$*" "$$N"

watch%: lab
	@$(LAB) watch "$*"

compare%: lab
	@$(LAB) compare "$*"

reset%: lab
	@$(LAB) reset "$*"

progress: lab
	@$(LAB) progress

race: lab
	@$(LAB) race "$$RACE" "$$STAGE"

matrix: lab
	@$(LAB) matrix "$$STAGE"

beyond: lab
	@$(LAB) beyond

explore: lab
	@$(LAB) explore "$$STAGE" "$$ACTORS" "$$EXPIRIES" "$$FAULTS" "$$SAMPLE"

judge: lab
	@$(LAB) judge "$(THEIRS)" "$$ACTORS" "$$EXPIRIES" "$$FAULTS" "$$PROMISES" "$$FORMAT" "$$RULES" "$$SHOW"

docs: lab
	@$(LAB) docs

growth: lab
	@$(LAB) growth
# end

$(strip $(CHECK_COMMAND_LINE))

# STAGE moves the bookmark of make next, so it does not count in the environment.
ifeq ($(origin STAGE),environment)
next: STAGE :=
endif

# play, replay and report take a lock of the lab (STAGE) or one of the user. In a terminal, a lost game is no error.
play: lab
	@lock="$(THEIRS)"; $(LAB) play$${lock:+-lock} "$${lock:-$${STAGE:-1}}" "$$MOVES" "$$ACTORS" "$$EXPIRIES" "$$FAULTS" "$$PROMISES" || \
	{ status=$$?; [ $$status -gt 2 ] && [ -t 0 ] && [ -z "$$MOVES" ] || exit $$status; }

replay: lab
	@if [ -n "$(THEIRS)" ]; then $(LAB) replay-lock "$(THEIRS)" "$$SCHEDULE$$RACE" "$$PROMISES" "$$ACTORS"; \
	else $(LAB) replay "$$STAGE" "$$SCHEDULE" "$$ACTORS" "$$PROMISES"; fi

report: lab
	@if [ -n "$(THEIRS)" ]; then $(LAB) report-lock "$(THEIRS)" "$$ACTORS" "$$EXPIRIES" "$$FAULTS" "$$PROMISES"; \
	else $(LAB) report "$$STAGE" "$$SCHEDULE"; fi

bench-explore:
	@echo '$(MEASURE_EXPLORER)' >&2
	@sh $(COMPILE) -test ./simulations/explorer
	@go test -vet=off -run '^$$' -bench 'Explore|Floor' -benchtime 1x ./simulations/explorer

# The comparison with other libraries is a module of its own.
peers:
	@command -v redis-server > /dev/null || echo '$(NO_SERVER_COLUMN)' >&2
	@echo '$(BUILD_PEERS)' >&2
	@cd simulations/peers && sh ../../$(COMPILE) -test . && go test -c -vet=off -o ../../.build/peers . && \
		../../.build/peers -test.run '^TestShow$$' -show "$${RACE:-all}" $(if $(SAVE),-save)

bench:
	@command -v redis-server > /dev/null || { echo '$(NO_SERVER)' >&2; exit 1; }
	@echo '$(MEASURE)' >&2
	@cd simulations/peers && sh ../../$(COMPILE) -test ./bench && go test -c -vet=off -o ../../.build/bench ./bench && \
		../../.build/bench -test.run '^TestMeasure$$' -test.timeout 60m -measure $(if $(SAVE),-save)
	$(if $(SAVE),@$(MAKE) --no-print-directory docs)

COURSE = $(wildcard ./stage[1-5]_*) ./simulations
test-stages:
	@$(info $(TEST_STAGES))sh $(COMPILE) -test $(COURSE)
	@go test -vet=off $(COURSE)

# make check runs all tests, go vet and the race detector. The tests of userlock begin first, because they mostly wait.
test:
	@$(info $(TEST))sh $(COMPILE) -test $(PACKAGES)
	@go test -short -vet=off $(filter %/userlock,$(PACKAGES)) $(PACKAGES)

# The race detector needs a C compiler, and runs for the packages in which goroutines meet. The tests of beyond run the
# explorer with it.
HAS_COMPILER = $(if $(filter 1,$(shell go env CGO_ENABLED)),$(shell command -v $(firstword $(shell go env CC))))
CONCURRENT = redislocklab/stage% redislocklab/simulations/beyond% redislocklab/simulations/bubble% \
	%/simulations %/appcheck %/sim %/articles %/clienthook %/embedded %/standin %/world

# Some tests are slow: go test -short skips them or does less.
SLOW = $(addprefix redislocklab/,$(patsubst %/,%,$(sort $(dir $(shell grep -rlF 'testing.Short()' --include='*_test.go' stage* simulations)))))

# These take longest, or wait in real time. They begin first, so that no core is idle at the end.
SLOWEST = $(addprefix redislocklab/simulations/,userlock explorer articles external report lab workshop)

test-redis:
	@command -v redis-server > /dev/null || echo '$(NO_SERVER)' >&2
	@echo '$(TEST_REDIS)' >&2
	@sh $(COMPILE) -test ./simulations/realredis
	@go test -vet=off -count=1 -parallel 6 -timeout 20m ./simulations/realredis

soak:
	@echo '$(SOAK)' >&2
	@sh $(COMPILE) -test ./simulations/realredis
	@go test -vet=off -count=1 -v -timeout 10m -run '^TestSoak$$' ./simulations/realredis -args -soak 60s

# The archive has the last commit and the modules that it needs.
ROOM = .build/room
room:
	@echo '$(PACK)' >&2
	@rm -rf $(ROOM) && mkdir -p $(ROOM)/lab/.build && git archive HEAD | tar -x -C $(ROOM)/lab
	@GOMODCACHE="$$PWD/$(ROOM)/cache" go mod download -modcacherw
	@mv $(ROOM)/cache/cache/download $(ROOM)/lab/$(MODULES)
	@tar -C $(ROOM) -czf .build/lab.tar.gz lab && rm -rf $(ROOM) && ls -sh .build/lab.tar.gz

# The parts of make check. .ci/run runs several of them at the same time.
.PHONY: check-lab check-api update-api check-systems check-code check-docs check-race check-tests check-peers check-peers-code check-peers-tests
.PHONY: check-postgres check-postgres-code check-postgres-tests check-new-client
check: check-api check-lab check-peers check-postgres check-systems check-new-client
check-lab: check-code check-docs check-race check-tests
check-peers: check-peers-code check-peers-tests
check-postgres: check-postgres-code check-postgres-tests

# The shop on a real database is a module of its own, because it needs pgx.
POSTGRES := simulations/shop/postgres

check-code:
	@$(info $(CHECK))bad=$$(gofmt -l . 2>/dev/null | grep -v /exercise); if [ -n "$$bad" ]; then echo "gofmt -w these:"; echo "$$bad"; exit 1; fi
	@echo 'go vet'; go vet $(ALL_PACKAGES)
	@echo 'staticcheck'; go tool -modfile=.ci/tools.mod staticcheck $(ALL_PACKAGES)
	go mod tidy -diff

check-api:
	@echo 'the exported API'; .ci/check-api

# Deprecated: there is nothing to update, because new names need no record.
update-api: check-api

# go vet also compiles the tests. The packages are listed for each system, because some may exist for only one.
check-systems:
	@for system in windows darwin; do \
		echo "go vet for $$system"; \
		export GOOS=$$system CGO_ENABLED=0; \
		go vet $$(go list -e ./... | grep -v /exercise) && go -C simulations/peers vet ./... && go -C $(POSTGRES) vet ./... || exit 1; \
	done

# Users of locktest may have a newer go-redis than go.mod. A copy of go.mod selects it.
NEW_CLIENT := github.com/redis/go-redis/v9@v9.24.1
NEW_MOD := .build/new-client.mod
check-new-client:
	@echo 'the shop and locktest with $(NEW_CLIENT)'
	@mkdir -p .build && cp go.mod $(NEW_MOD) && cp go.sum $(NEW_MOD:.mod=.sum) && go get -modfile=$(NEW_MOD) $(NEW_CLIENT)
	@go test -modfile=$(NEW_MOD) -vet=off -skip TestInVendorFolder ./simulations/internal/shopcheck ./simulations/locktest

check-docs: lab
	$(LAB) exercises-check
	go test -vet=off $$(go list ./... | grep /exercise)
	$(LAB) docs-check

check-race:
	@$(if $(HAS_COMPILER),echo 'go test -race -short'; go test -race -short -vet=off $(filter $(CONCURRENT),$(PACKAGES)),echo '$(NO_COMPILER)')

# SLOW_FLAGS has more flags for go test.
check-tests:
	@echo 'go test'; go test -vet=off -timeout 40m $(SLOW_FLAGS) $(filter $(PACKAGES),$(SLOWEST)) $(filter $(SLOW),$(PACKAGES))
	@echo 'go test -short'; go test -short -vet=off $(filter-out $(SLOW),$(PACKAGES))

check-peers-code: NESTED := simulations/peers
check-postgres-code: NESTED := $(POSTGRES)
check-peers-code check-postgres-code:
	@echo 'go vet and staticcheck in $(NESTED)'
	@staticcheck=$$(go tool -n -modfile=.ci/tools.mod staticcheck) && cd $(NESTED) && go vet ./... && "$$staticcheck" ./... && go mod tidy -diff

check-peers-tests:
	@echo 'go test in simulations/peers'
	@cd simulations/peers && go test -vet=off -count=1 ./...

# The replays mostly wait for leases, so more of them run at once than there are cores.
check-postgres-tests:
	@echo 'go test in $(POSTGRES)'
	@command -v redis-server > /dev/null || echo '$(NO_SERVER)' >&2
	@command -v postgres > /dev/null || ls /usr/lib/postgresql/*/bin/postgres > /dev/null 2>&1 || echo '$(NO_POSTGRES)' >&2
	@cd $(POSTGRES) && go test -vet=off -count=1 -parallel 8 -timeout 20m ./...
