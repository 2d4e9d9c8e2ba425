package report_test

import (
	"bufio"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"redislocklab/simulations/internal/support/testlevel"
)

// chromium is a browser with one tab, which a test controls through a pipe with the DevTools protocol.
type chromium struct {
	t       *testing.T
	input   *os.File
	output  *bufio.Reader
	calls   int // sent so far
	session string
	console []string // errors and messages of the page
}

// message is a call, its result, or an event.
type message struct {
	ID      int             `json:"id,omitempty"`
	Method  string          `json:"method,omitempty"`
	Params  any             `json:"params,omitempty"`
	Session string          `json:"sessionId,omitempty"`
	Result  json.RawMessage `json:"result,omitempty"`
	Error   any             `json:"error,omitempty"`
}

type object map[string]any

// startChromium skips the test below the long level, or if chromium is not installed. With REQUIRE_CHROMIUM, a missing
// browser fails the test.
func startChromium(t *testing.T) *chromium {
	testlevel.Long(t)
	program, err := exec.LookPath("chromium-headless-shell") // the same engine without a user interface, which is faster
	if err != nil {
		program, err = exec.LookPath("chromium")
	}
	if err != nil {
		if os.Getenv("REQUIRE_CHROMIUM") != "" {
			t.Fatal("REQUIRE_CHROMIUM is set, and there is no chromium")
		}
		t.Skip("not tested in a browser: chromium is not installed (apt-get install chromium)")
	}
	browserInput, input, err := os.Pipe()
	require.NoError(t, err)
	output, browserOutput, err := os.Pipe()
	require.NoError(t, err)
	browser := exec.Command(program, "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run", "--hide-scrollbars",
		"--disable-background-networking", "--disable-component-update", "--disable-sync",
		"--disable-ipc-flooding-protection", // a test presses keys faster than a user
		"--remote-debugging-pipe", "--user-data-dir="+t.TempDir())
	browser.ExtraFiles = []*os.File{browserInput, browserOutput} // files 3 and 4, as --remote-debugging-pipe expects
	require.NoError(t, browser.Start())
	browserInput.Close()
	browserOutput.Close()
	c := &chromium{t: t, input: input, output: bufio.NewReader(output)}
	t.Cleanup(func() {
		c.session = ""
		c.call("Browser.close", nil, nil)
		_ = browser.Wait()
	})

	var tab struct{ TargetID, SessionID string }
	c.call("Target.createTarget", object{"url": "about:blank"}, &tab)
	c.call("Target.attachToTarget", object{"targetId": tab.TargetID, "flatten": true}, &tab)
	c.session = tab.SessionID
	for _, domain := range []string{"Page", "Runtime", "Log"} {
		c.call(domain+".enable", nil, nil)
	}
	return c
}

// call calls a method, and stores the result if result is not nil.
func (c *chromium) call(method string, params, result any) {
	c.t.Helper()
	c.calls++
	text, err := json.Marshal(message{ID: c.calls, Method: method, Params: params, Session: c.session})
	require.NoError(c.t, err)
	_, err = c.input.Write(append(text, 0))
	require.NoError(c.t, err)
	reply := c.next(func(m message) bool { return m.ID == c.calls })
	require.Nil(c.t, reply.Error, method)
	if result != nil {
		require.NoError(c.t, json.Unmarshal(reply.Result, result))
	}
}

// next returns the next wanted message. It records the errors and messages of the page.
func (c *chromium) next(wanted func(message) bool) message {
	c.t.Helper()
	for {
		text, err := c.output.ReadBytes(0)
		require.NoError(c.t, err)
		var m message
		require.NoError(c.t, json.Unmarshal(text[:len(text)-1], &m))
		switch m.Method {
		case "Runtime.consoleAPICalled", "Runtime.exceptionThrown", "Log.entryAdded":
			c.console = append(c.console, string(text))
		}
		if wanted(m) {
			return m
		}
	}
}

// open is load, and also waits for the next frame. The page scrolls to its address only then, which would undo a test's scroll.
func (c *chromium) open(file, address string) {
	c.t.Helper()
	c.load(file, address)
	run[any](c, `new Promise(requestAnimationFrame)`)
}

// load loads a file in a new page, with an address after "#".
func (c *chromium) load(file, address string) {
	c.t.Helper()
	for _, url := range []string{"about:blank", "file://" + filepath.ToSlash(file) + "#" + address} {
		c.call("Page.navigate", object{"url": url}, nil)
		c.next(func(m message) bool { return m.Method == "Page.loadEventFired" })
	}
}

// run evaluates an expression in the page, and waits for it if it is a promise.
func run[T any](c *chromium, format string, args ...any) (value T) {
	c.t.Helper()
	var reply struct {
		Result           struct{ Value json.RawMessage }
		ExceptionDetails any
	}
	c.call("Runtime.evaluate", object{"expression": fmt.Sprintf(format, args...), "awaitPromise": true, "returnByValue": true}, &reply)
	require.Nil(c.t, reply.ExceptionDetails, format)
	if len(reply.Result.Value) > 0 {
		require.NoError(c.t, json.Unmarshal(reply.Result.Value, &value))
	}
	return value
}

// press presses and releases a key.
func (c *chromium) press(key string) {
	c.t.Helper()
	code := map[string]int{"Tab": 9, "Enter": 13, "End": 35, "Home": 36, "ArrowLeft": 37, "ArrowRight": 39, "!": 49}[key]
	text := map[string]string{"Enter": "\r", "!": "!"}[key]
	c.call("Input.dispatchKeyEvent", object{"type": "keyDown", "key": key, "windowsVirtualKeyCode": code, "text": text}, nil)
	c.call("Input.dispatchKeyEvent", object{"type": "keyUp", "key": key, "windowsVirtualKeyCode": code}, nil)
}

// setScreen sets the width of the screen, and the colour scheme: "light" or "dark".
func (c *chromium) setScreen(width int, scheme string) {
	c.t.Helper()
	c.call("Emulation.setDeviceMetricsOverride", object{"width": width, "height": 900, "deviceScaleFactor": 1, "mobile": false}, nil)
	c.call("Emulation.setEmulatedMedia", object{"features": []object{{"name": "prefers-color-scheme", "value": scheme}}}, nil)
}

// screenshot writes the visible part of the page to a PNG file, or all of it if the name ends in "-all.png".
func (c *chromium) screenshot(file string) {
	c.t.Helper()
	var image struct{ Data string }
	c.call("Page.captureScreenshot", object{"captureBeyondViewport": strings.HasSuffix(file, "-all.png")}, &image)
	png, err := base64.StdEncoding.DecodeString(image.Data)
	require.NoError(c.t, err)
	require.NoError(c.t, os.WriteFile(file, png, 0o644))
}

func (c *chromium) useLaptop() { c.resize(1280, 800) }
func (c *chromium) usePhone()  { c.resize(390, 844) }

func (c *chromium) resize(width, height int) {
	c.call("Emulation.setDeviceMetricsOverride", object{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": false}, nil)
}
