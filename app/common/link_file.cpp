#include "common/link_file.h"

#include "share/link_text.h"

#include <QFile>
#include <QFileInfo>

namespace halab::app {

std::optional<std::string> linkInFile(const std::string& path)
{
    constexpr qint64 beginBytes = 1024, bytesMax = 2 * links::fileLettersMax; // Allows for added line breaks.
    QFile file(QString::fromStdString(path));
    if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const auto begin = file.peek(beginBytes).trimmed();
    if (path.ends_with(linkEnding) || (!begin.contains(' ') && links::isLink(begin.toStdString())))
        return file.read(bytesMax).toStdString();
    return std::nullopt;
}

std::optional<std::string> linkNamedBy(const std::string& word)
{
    if (QFileInfo::exists(QString::fromStdString(word)))
        return linkInFile(word);
    return links::isLink(word) ? std::optional(word) : std::nullopt;
}

} // namespace halab::app
