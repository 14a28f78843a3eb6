#include "cli/console/command_reader.h"

#include "base/regex.h"
#include "base/text.h"
#include "host/standard_input.h"

#include <QFile>

#include <array>
#include <poll.h>
#include <unistd.h>
#include <utility>

namespace halab::app {

Result<CommandReader> CommandReader::fromScript(const std::string& path)
{
    QFile file(QString::fromStdString(pathOfArgument(path)));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io, "cannot read the script " + path + ": " + file.errorString().toStdString());
    CommandReader out;
    out.m_scriptPath = path;
    out.m_isStdinOpen = false;
    const auto bytes = file.read(static_cast<qint64>(scriptBytesMax) + 1);
    if (std::cmp_greater(bytes.size(), scriptBytesMax))
        return fail(ErrorKind::Limit, "the script " + path + " is larger than 1 MiB");
    out.append(bytes);
    return out;
}

/// Decodes `bytes`, which may end inside a character or a CRLF, and appends them to the buffer.
void CommandReader::append(QByteArrayView bytes)
{
    if (!m_decoder)
        m_decoder.emplace(QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8));
    for (const QChar c : QString(m_decoder->decode(bytes))) {
        if (c != u'\n' || !m_followsCarriageReturn)
            m_buffer += c == u'\r' ? QChar(u'\n') : c;
        m_followsCarriageReturn = c == u'\r';
    }
}

std::optional<std::string> CommandReader::next(bool blocking)
{
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    while (m_isStdinOpen && !m_buffer.contains(u'\n') && poll(&input, 1, blocking ? -1 : 0) > 0) {
        if (std::cmp_greater(m_buffer.size(), lineLengthMax)) {
            m_buffer.clear(); // Discard the overlong line, so that endless input cannot starve the lab.
            break;
        }
        std::array<char, 512> buffer{};
        const auto count = read(STDIN_FILENO, buffer.data(), buffer.size());
        m_isStdinOpen = count > 0;
        if (m_isStdinOpen)
            append(QByteArrayView(buffer.data(), count));
    }
    const auto end = m_buffer.indexOf(u'\n');
    if (m_buffer.isEmpty() || (end < 0 && m_isStdinOpen))
        return std::nullopt;
    auto line = m_buffer.left(end).toStdString();
    m_buffer.remove(0, end < 0 ? m_buffer.size() : end + 1);
    ++m_lineNumber;
    return line;
}

namespace {

/// Returns the first position outside quotes for which `matches` is true, or the size of `line`.
template <class Predicate> std::size_t findUnquoted(const std::string& line, const Predicate& matches)
{
    char quote = 0;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const char c = line[i];
        if (quote == 0 && matches(i))
            return i;
        if (quote == 0 && (c == '"' || c == '\''))
            quote = c;
        else if (c == quote)
            quote = 0;
        else if (c == '\\')
            ++i;
    }
    return line.size();
}

/// Returns true if an apostrophe after `wordStart` opens a quotation: at the start of a word, of a value, or after
/// another quotation. Elsewhere it is text, as in it's or ['a'].
bool opensSingleQuote(std::string_view wordStart)
{
    static const Regex name = *Regex::compileAnchored(R"(|\{?[\w.-]+(=~?|![=~])|'.*['"]|[\w.-]+=~?'.*['"])");
    constexpr std::size_t nameBytesMax = 256;
    return wordStart.size() <= nameBytesMax && name.matches(wordStart);
}

bool isBlankOrEnd(const std::string& line, std::size_t at)
{
    return at == line.size() || line[at] == ' ' || line[at] == '\t';
}

} // namespace

std::string stripCommandComment(const std::string& line)
{
    const auto command = trimSpace(line);
    const auto startsComment = [&](std::size_t i) {
        return command[i] == '#' && (i == 0 || (isBlankOrEnd(command, i - 1) && isBlankOrEnd(command, i + 1)));
    };
    return trimSpace(command.substr(0, findUnquoted(command, startsComment)));
}

std::size_t findCommandPipe(const std::string& line)
{
    return findUnquoted(line, [&](std::size_t i) {
        return i > 0 && line[i] == '|' && (isBlankOrEnd(line, i - 1) || isBlankOrEnd(line, i + 1));
    });
}

CommandWords splitCommandWords(const std::string& line)
{
    CommandWords out;
    std::optional<std::size_t> wordStart;
    char& quote = out.openQuote;
    for (std::size_t i = 0; i < line.size(); ++i) {
        if (quote == 0 && isBlankOrEnd(line, i)) {
            wordStart.reset();
            continue;
        }
        if (!wordStart) {
            wordStart = i;
            out.words.emplace_back();
        }
        const char c = line[i];
        if (c == '\\' && quote != '\'' && i + 1 < line.size()) {
            const char next = line[++i];
            const bool isEscape = next == '"' || (quote == 0 && (next == ' ' || next == '\''));
            out.words.back() += isEscape ? std::string{next} : std::string{c, next};
        } else if (quote != 0 && c == quote) {
            quote = 0;
        } else if (quote == 0 &&
            (c == '"' || (c == '\'' && opensSingleQuote(std::string_view(line).substr(*wordStart, i - *wordStart))))) {
            quote = c;
        } else {
            out.words.back() += c;
        }
    }
    return out;
}

} // namespace halab::app
