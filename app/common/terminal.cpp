#include "common/terminal.h"

#include "base/display_escape.h"
#include "base/text_wrap.h"
#include "redact/messages.h"

#include <QByteArray>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <utility>

namespace halab::app::terminal {

namespace {

int stdoutErrno = 0; ///< The errno of the first failed write to standard output, or 0.
std::FILE* statusStream = nullptr; ///< The stream that shows a status line, or nullptr.

std::function<void()>& beforeOutputCallback()
{
    static std::function<void()> callback;
    return callback;
}

std::optional<int> columnsOf(int descriptor)
{
    constexpr int defaultColumns = 80, columnsMin = 20;
    if (::isatty(descriptor) != 1)
        return std::nullopt;
    winsize size{};
    const bool isKnown = ::ioctl(descriptor, TIOCGWINSZ, &size) == 0 && size.ws_col > 0;
    return isKnown ? std::max(int(size.ws_col), columnsMin) : defaultColumns;
}

/// Returns the escaped `text`, wrapped if `descriptor` is a terminal.
std::string fitToTerminal(const std::string& text, int descriptor)
{
    const auto width = columnsOf(descriptor);
    return width ? wrapPage(text, *width) : text;
}

/// Returns a status line that leaves the last column free. One that wrapped could not be erased.
std::string fitStatusLine(std::string_view text, int descriptor)
{
    const auto escaped = escapeLineForDisplay(text);
    const auto width = columnsOf(descriptor);
    return "\r\033[K" + (width ? elideText(escaped, *width - 1) : escaped);
}

void write(std::FILE* stream, std::string_view text)
{
    if (const auto& callback = beforeOutputCallback())
        callback();
    if (stream == stdout && stdoutErrno != 0)
        return;
    errno = 0;
    const bool written = std::fwrite(text.data(), 1, text.size(), stream) == text.size() && std::fflush(stream) == 0;
    if (!written && stream == stdout)
        stdoutErrno = errno != 0 ? errno : EIO;
}

void clearStatusLine()
{
    if (auto* stream = std::exchange(statusStream, nullptr))
        write(stream, "\r\033[K");
}

std::string prefixLines(
    std::string_view firstPrefix, std::string_view otherPrefix, std::string_view text, int descriptor)
{
    while (text.ends_with('\n'))
        text.remove_suffix(1);
    std::string out;
    for (std::size_t at = 0; at <= text.size();) {
        const auto end = std::min(text.find('\n', at), text.size());
        out += fitToTerminal(
            std::string(at == 0 ? firstPrefix : otherPrefix) + escapeLineForDisplay(text.substr(at, end - at)) + '\n',
            descriptor);
        at = end + 1;
    }
    return out;
}

std::string escapeExceptColours(std::string_view text)
{
    static constexpr std::array<std::string_view, 8> colours{
        "\033[0m", "\033[1m", "\033[2m", "\033[0;31m", "\033[0;32m", "\033[0;33m", "\033[0;35m", "\033[0;36m"};
    std::string out;
    while (!text.empty()) {
        const auto* colour =
            std::ranges::find_if(colours, [text](auto sequence) { return text.starts_with(sequence); });
        const auto length = colour != colours.end() ? colour->size() : std::min(text.find('\033', 1), text.size());
        out += colour != colours.end() ? std::string(*colour) : escapeForDisplay(text.substr(0, length));
        text.remove_prefix(length);
    }
    return out;
}

} // namespace

void initialize()
{
    for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
        if (::fcntl(stream, F_GETFD) == -1)
            (void)::open("/dev/null", O_RDONLY); // open() uses the lowest free descriptor, which is `stream`.
    std::signal(SIGPIPE, SIG_IGN);
    std::signal(SIGXFSZ, SIG_IGN); // Exceeding the file size limit also becomes a write error.
}

void setBeforeOutput(std::function<void()> callback) { beforeOutputCallback() = std::move(callback); }

void line(std::string_view text)
{
    clearStatusLine();
    write(stdout, fitToTerminal(escapeLineForDisplay(text) + '\n', STDOUT_FILENO));
}

void lines(std::string_view indent, std::string_view text)
{
    clearStatusLine();
    write(stdout, prefixLines(indent, indent, text, STDOUT_FILENO));
}

void page(std::string_view text)
{
    clearStatusLine();
    write(stdout, fitToTerminal(escapeForDisplay(text), STDOUT_FILENO));
}

void verbatim(std::string_view text)
{
    clearStatusLine();
    write(stdout, escapeForDisplay(text));
}

void verbatimLine(std::string_view text)
{
    clearStatusLine();
    write(stdout, escapeLineForDisplay(text) + '\n');
}

void fileContent(std::string_view bytes)
{
    clearStatusLine();
    write(stdout, columns() ? escapeForDisplay(bytes) : std::string(bytes));
}

void status(std::string_view text)
{
    write(stdout, fitStatusLine(text, STDOUT_FILENO));
    statusStream = stdout;
}

void statusOnStderr(std::string_view text)
{
    write(stderr, fitStatusLine(text, STDERR_FILENO));
    statusStream = stderr;
}

void error(std::string_view program, std::string_view message)
{
    clearStatusLine();
    write(
        stderr, prefixLines(std::string(program) + ": error: ", "    ", redact::redactMessage(message), STDERR_FILENO));
}

void errorPage(std::string_view text)
{
    if (statusStream == stderr)
        clearStatusLine();
    write(stderr, fitToTerminal(escapeForDisplay(text), STDERR_FILENO));
}

void errorVerbatim(std::string_view text)
{
    if (statusStream == stderr)
        clearStatusLine();
    write(stderr, escapeForDisplay(text));
}

void colouredErrorPage(std::string_view text)
{
    write(stderr, fitToTerminal(escapeExceptColours(text), STDERR_FILENO));
}

void colouredPage(std::string_view text)
{
    clearStatusLine();
    write(stdout, fitToTerminal(escapeExceptColours(text), STDOUT_FILENO));
}

bool supportsColour()
{
    return ::isatty(STDOUT_FILENO) == 1 && qEnvironmentVariableIsEmpty("NO_COLOR") && qgetenv("TERM") != "dumb";
}

std::optional<int> columns() { return columnsOf(STDOUT_FILENO); }

std::optional<int> errorColumns() { return columnsOf(STDERR_FILENO); }

bool hasOutputFailed() { return stdoutErrno != 0; }

int finish(int code)
{
    clearStatusLine();
    if (stdoutErrno == 0)
        return code;
    if (stdoutErrno != EPIPE) // a reader such as `head` has seen enough
        error("halab", std::string("standard output: ") + std::strerror(stdoutErrno));
    return code == 0 ? 2 : code;
}

} // namespace halab::app::terminal
