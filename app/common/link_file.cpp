#include "common/link_file.h"

#include "base/text_file.h"
#include "share/link_text.h"

#include <QFile>
#include <QFileInfo>

namespace halab::app {

std::optional<std::string> readLinkFile(const std::string& path)
{
    constexpr qint64 prefixBytes = 1024, bytesMax = 4 * share::linkFileLengthMax; // Allows for UTF-16 and wrapping.
    QFile file(QString::fromStdString(path));
    if (!QFileInfo(file).isFile() || !file.open(QIODevice::ReadOnly))
        return std::nullopt;
    const auto prefix = QByteArray::fromStdString(decodeTextFile(file.peek(prefixBytes).toStdString())).trimmed();
    if (path.ends_with(linkFileSuffix) || (!prefix.contains(' ') && share::containsLink(prefix.toStdString())))
        return decodeTextFile(file.read(bytesMax).toStdString());
    return std::nullopt;
}

std::optional<std::string> linkFromArgument(const std::string& argument)
{
    if (QFileInfo::exists(QString::fromStdString(argument)))
        return readLinkFile(argument);
    return share::containsLink(argument) ? std::optional(argument) : std::nullopt;
}

} // namespace halab::app
