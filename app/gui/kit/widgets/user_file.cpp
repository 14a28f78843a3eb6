#include "gui/kit/widgets/user_file.h"

#include "base/i18n.h"
#include "base/text_file.h"
#include "host/world.h"

#include <QStringDecoder>

namespace halab::app {

Result<std::string> readUserBytes(const QString& path, std::uint64_t bytesMax)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto file = disk.follow(path.toStdString());
    HALAB_TRY(file);
    if (!file->isRegular)
        return fail(ErrorKind::InvalidInput, I18n::tr("this is not a file"));
    if (file->bytes > bytesMax)
        return fail(ErrorKind::Limit,
            bytesMax >> 20 > 0
                ? formatText(I18n::tr("the file is larger than %1 MiB"), {std::to_string(bytesMax >> 20)})
                : formatText(I18n::tr("the file is larger than %1 kB"), {std::to_string(bytesMax / 1000)}));
    return disk.read(file->path);
}

Result<std::string> readUserFile(const QString& path, std::uint64_t bytesMax)
{
    auto text = readUserBytes(path, bytesMax).transform(decodeTextFile);
    HALAB_TRY(text);
    QStringDecoder utf8(QStringDecoder::Utf8);
    const QString decoded = utf8(QByteArrayView(text->data(), qsizetype(text->size())));
    if (utf8.hasError() || decoded.contains(QChar(0)))
        return fail(ErrorKind::InvalidInput, I18n::tr("this is not a text file"));
    return text;
}

} // namespace halab::app
