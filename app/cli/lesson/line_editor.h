#pragma once

// The prompt of a lesson: line editing, history and completion, from GNU Readline. It never blocks, so the lab keeps
// running. Output through common/terminal.h first removes the input line, and show() draws it again.
//
// Readline has global state, so only one instance may exist. Standard input and output must be a terminal. Its settings
// are restored by the destructor, on Ctrl+Z, and by a fatal signal.

#include "cli/lesson/paste_guard.h"

#include <chrono>
#include <cstdio>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace halab::app {

class LineEditor {
public:
    /// Returns the words that can follow the start of a line.
    using Completer = std::function<std::vector<std::string>(const std::string& lineStart)>;

    explicit LineEditor(Completer completer);
    ~LineEditor();
    LineEditor(const LineEditor&) = delete;
    LineEditor& operator=(const LineEditor&) = delete;

    /// Draws `prompt` and the typed text, unless they are on the screen already.
    void show(const std::string& prompt);
    /// Returns true if a key, Ctrl+C or a resize is waiting for readLine(), or arrives within `timeout`.
    bool hasInput(std::chrono::milliseconds timeout = {}) const;
    /// Processes the waiting input, and returns the next complete line. Ctrl+C discards the typed text.
    std::optional<std::string> readLine();
    /// Returns true after Ctrl+D or Ctrl+C on an empty line, and if the terminal is gone.
    bool hasEnded() const { return m_hasEnded; }
    static void addToHistory(const std::string& line);

    /// Calls `use` with the terminal's original settings, so that it can run another program there.
    void lendTerminal(const std::function<void()>& use);

private:
    static void onLine(char* line);
    static char** onComplete(const char* word, int start, int end);
    static char* nextCompletion(const char* word, int index);
    static int readKey(std::FILE* stream);
    bool hasKey(std::chrono::milliseconds timeout = {}) const;
    void discardTypedText();
    void hide();

    Completer m_completer;
    PasteGuard m_paste;
    std::vector<std::string> m_completions;
    std::deque<std::string> m_lines; ///< A paste can complete several lines at once.
    std::string m_prompt;
    bool m_isVisible = false, m_hasEnded = false;
};

} // namespace halab::app
