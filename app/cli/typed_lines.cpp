#include "cli/typed_lines.h"

#include <QFile>

#include <array>
#include <poll.h>
#include <unistd.h>
#include <utility>

namespace halab::app {

Result<TypedLines> TypedLines::ofScript(const std::string& path)
{
    QFile file(QString::fromStdString(path));
    if (!file.open(QIODevice::ReadOnly))
        return fail(ErrorKind::Io, "cannot read the script " + path + ": " + file.errorString().toStdString());
    TypedLines out;
    out.m_script = path;
    out.m_isOpen = false;
    out.m_text = file.read(static_cast<qint64>(scriptBytesMax) + 1).toStdString();
    if (out.m_text.size() > scriptBytesMax)
        return fail(ErrorKind::Limit, "the script " + path + " is larger than 1 MiB");
    return out;
}

std::optional<std::string> TypedLines::next(bool waits)
{
    pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
    while (m_isOpen && m_text.find('\n') == std::string::npos && poll(&input, 1, waits ? -1 : 0) > 0) {
        std::array<char, 512> buffer{};
        const auto count = read(STDIN_FILENO, buffer.data(), buffer.size());
        m_isOpen = count > 0;
        if (m_isOpen)
            m_text.append(buffer.data(), static_cast<std::size_t>(count));
        if (m_text.size() > lineBytesMax) {
            m_text.clear(); // Discard the overlong line, so that endless input cannot starve the lab.
            break;
        }
    }
    const auto end = m_text.find('\n');
    if (m_text.empty() || (end == std::string::npos && m_isOpen))
        return std::nullopt;
    auto line = m_text.substr(0, end);
    m_text.erase(0, end == std::string::npos ? end : end + 1);
    ++m_number;
    return line;
}

std::vector<std::string> typedWords(const std::string& line)
{
    std::vector<std::string> out;
    bool isQuoted = false, isInWord = false;
    for (const char c : line) {
        const bool isBlank = !isQuoted && (c == ' ' || c == '\t');
        if (!std::exchange(isInWord, !isBlank) && !isBlank)
            out.emplace_back();
        if (c == '"')
            isQuoted = !isQuoted;
        else if (!isBlank)
            out.back() += c;
    }
    return out;
}

} // namespace halab::app
