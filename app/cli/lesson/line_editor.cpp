#include "cli/lesson/line_editor.h"

#include "base/display_escape.h"
#include "base/i18n.h"
#include "base/text.h"
#include "common/terminal.h"

#include <array>
#include <cassert>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <poll.h>
#include <string_view>
#include <termios.h>
#include <unistd.h>
#include <utility>

// Readline's headers define macros such as NEWLINE and CTRL, so this file is not part of a unity build.
#include <readline/history.h>
#include <readline/readline.h>

namespace halab::app {

namespace {

constexpr int historyLinesMax = 500;
constexpr std::array fatalSignals{SIGQUIT, SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
constexpr std::array handledSignals{SIGINT, SIGTSTP, SIGWINCH};

LineEditor* activeEditor = nullptr;
termios originalSettings{};
std::array<struct sigaction, NSIG> previousActions{};
volatile std::sig_atomic_t hasInterrupt = 0, hasResize = 0, hasContinued = 0;

/// Async-signal-safe.
void restoreTerminal()
{
    constexpr std::string_view endBracketedPaste = "\033[?2004l";
    ::tcsetattr(STDIN_FILENO, TCSANOW, &originalSettings);
    [[maybe_unused]] const auto written = ::write(STDOUT_FILENO, endBracketedPaste.data(), endBracketedPaste.size());
}

void onEditorSignal(int signal);

void installSignalHandler(int signal, struct sigaction* previous)
{
    struct sigaction action { };
    action.sa_handler = onEditorSignal;
    action.sa_flags = SA_RESTART | SA_NODEFER;
    ::sigaction(signal, &action, previous);
}

void restoreSignalHandler(int signal) { ::sigaction(signal, &previousActions.at(std::size_t(signal)), nullptr); }

void onEditorSignal(int signal)
{
    if (signal == SIGINT || signal == SIGWINCH) {
        (signal == SIGINT ? hasInterrupt : hasResize) = 1;
        return;
    }
    restoreTerminal();
    restoreSignalHandler(signal);
    (void)::raise(signal); // returns only for SIGTSTP, once the process continues
    installSignalHandler(signal, nullptr);
    hasContinued = 1;
}

} // namespace

LineEditor::LineEditor(Completer completer)
    : m_completer(std::move(completer))
    , m_paste(STDIN_FILENO)
{
    assert(activeEditor == nullptr);
    activeEditor = this;
    ::tcgetattr(STDIN_FILENO, &originalSettings);
    for (const int signal : fatalSignals)
        installSignalHandler(signal, &previousActions.at(std::size_t(signal)));
    for (const int signal : handledSignals)
        installSignalHandler(signal, &previousActions.at(std::size_t(signal)));
    static std::array wordBreaks{' ', '\0'};
    rl_readline_name = "halab";
    rl_catch_signals = rl_catch_sigwinch = rl_change_environment = 0;
    rl_erase_empty_line = 1;
    rl_completer_word_break_characters = wordBreaks.data();
    rl_attempted_completion_function = onComplete;
    rl_getc_function = readKey;
    rl_input_available_hook = [] {
        const int microseconds = rl_set_keyboard_input_timeout(-1); // a negative value only reads it
        return int(activeEditor->hasKey(std::chrono::milliseconds{microseconds / 1000}));
    };
    stifle_history(historyLinesMax);
    rl_callback_handler_install("", onLine);
    // Both would wait for a key, and stop the lab meanwhile. They are set after the user's .inputrc has been read.
    rl_variable_bind("page-completions", "off");
    rl_completion_query_items = -1;
    terminal::setBeforeOutput([this] { hide(); });
}

LineEditor::~LineEditor()
{
    terminal::setBeforeOutput(nullptr);
    hide();
    rl_callback_handler_remove();
    (void)std::fflush(rl_outstream);
    for (const int signal : fatalSignals)
        restoreSignalHandler(signal);
    for (const int signal : handledSignals)
        restoreSignalHandler(signal);
    activeEditor = nullptr;
}

void LineEditor::hide()
{
    if (!std::exchange(m_isVisible, false))
        return;
    rl_clear_visible_line();
    (void)std::fflush(rl_outstream);
}

void LineEditor::show(const std::string& prompt)
{
    if (prompt != m_prompt) {
        hide();
        m_prompt = prompt;
        rl_set_prompt(m_prompt.c_str());
    }
    if (!m_paste.isDiscarding() && !std::exchange(m_isVisible, true))
        rl_forced_update_display();
}

bool LineEditor::hasKey(std::chrono::milliseconds timeout) const
{
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    return m_paste.hasBytes() || (!m_paste.isDiscarding() && ::poll(&input, 1, int(timeout.count())) > 0);
}

bool LineEditor::hasInput(std::chrono::milliseconds timeout) const
{
    const auto hasSignal = [] { return hasInterrupt != 0 || hasResize != 0 || hasContinued != 0; };
    return !m_lines.empty() || m_paste.isDiscarding() || hasSignal() || hasKey(timeout) || hasSignal();
}

int LineEditor::readKey(std::FILE* stream)
{
    const auto pasted = activeEditor->m_paste.takeByte();
    return pasted ? static_cast<unsigned char>(*pasted) : rl_getc(stream);
}

void LineEditor::discardTypedText()
{
    m_lines.clear();
    rl_callback_sigcleanup();
    hide();
    rl_replace_line("", 1);
}

std::optional<std::string> LineEditor::readLine()
{
    if (hasContinued != 0) {
        hasContinued = 0;
        rl_deprep_terminal();
        rl_prep_terminal(1);
        rl_reset_screen_size();
        rl_forced_update_display();
    }
    if (hasResize != 0) {
        hasResize = 0;
        rl_resize_terminal();
    }
    if (hasInterrupt != 0) {
        hasInterrupt = 0;
        m_hasEnded = rl_end == 0 && !m_paste.hasBytes();
        m_paste = PasteGuard(STDIN_FILENO);
        discardTypedText();
        return std::nullopt;
    }
    if (m_paste.isDiscarding() && !m_paste.hasBytes()) {
        m_paste.discardSome();
        return std::nullopt;
    }
    constexpr int keysPerCallMax = 1000; // Keeps endless input from starving the lab.
    for (int i = 0; i < keysPerCallMax && m_lines.empty() && !m_hasEnded && hasKey(); ++i) {
        rl_callback_read_char();
        if (m_paste.takeRefusal() || std::size_t(rl_end) > PasteGuard::pasteBytesMax) {
            discardTypedText();
            terminal::line(formatText(I18n::tr("That is too long: a line or a paste has at most %1 KiB."),
                {std::to_string(PasteGuard::pasteBytesMax / 1024)}));
            break;
        }
    }
    if (m_lines.empty())
        return std::nullopt;
    auto line = std::move(m_lines.front());
    m_lines.pop_front();
    return line;
}

void LineEditor::addToHistory(const std::string& line)
{
    const auto* latest = history_get(history_base + history_length - 1);
    if (!line.empty() && (latest == nullptr || line != latest->line))
        add_history(line.c_str());
    using_history();
}

void LineEditor::lendTerminal(const std::function<void()>& use)
{
    hide();
    rl_deprep_terminal();
    (void)std::fflush(rl_outstream);
    restoreSignalHandler(SIGTSTP); // the other program restores the terminal itself
    use();
    installSignalHandler(SIGTSTP, nullptr);
    restoreTerminal(); // in case it has crashed
    hasInterrupt = 0; // it was meant for the other program
    hasResize = 0;
    rl_reset_screen_size();
    rl_prep_terminal(1);
}

void LineEditor::onLine(char* line)
{
    const std::unique_ptr<char, decltype(&std::free)> owner(line, &std::free);
    auto& editor = *activeEditor;
    // Readline draws the next prompt at once. An empty one leaves room for the command's output.
    rl_set_prompt("");
    editor.m_prompt.clear();
    editor.m_hasEnded = line == nullptr;
    if (line == nullptr)
        return;
    for (auto& part : splitAt(line, '\n')) {
        addToHistory(part);
        editor.m_lines.push_back(std::move(part));
    }
    if (editor.m_lines.empty())
        editor.m_lines.emplace_back();
}

char** LineEditor::onComplete(const char* word, int start, int /*end*/)
{
    auto& editor = *activeEditor;
    const std::string lineStart(rl_line_buffer, std::size_t(start));
    editor.m_completions = editor.m_completer(lineStart);
    // Names from a lab must not put control characters on the screen.
    std::erase_if(editor.m_completions, [&](const std::string& candidate) {
        return !candidate.starts_with(word) || escapeLineForDisplay(candidate) != candidate;
    });
    rl_attempted_completion_over = lineStart.starts_with('!') ? 0 : 1; // a shell command gets file names
    if (editor.m_completions.size() == 1 && editor.m_completions.front().ends_with('='))
        rl_completion_suppress_append = 1;
    return rl_completion_matches(word, nextCompletion);
}

char* LineEditor::nextCompletion(const char* /*word*/, int index)
{
    const auto& completions = activeEditor->m_completions;
    return std::size_t(index) < completions.size() ? ::strdup(completions[std::size_t(index)].c_str()) : nullptr;
}

} // namespace halab::app
