#include "base/base64.h"

#include <QByteArray>

namespace halab {

std::string base64Encode(std::string_view bytes)
{
    return QByteArray::fromRawData(bytes.data(), qsizetype(bytes.size())).toBase64().toStdString();
}

std::optional<std::string> base64Decode(std::string_view text)
{
    const auto bytes = QByteArray::fromBase64Encoding(
        QByteArray::fromRawData(text.data(), qsizetype(text.size())), QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes || text.size() % 4 != 0) // Unlike Go, Qt accepts a text without its padding.
        return std::nullopt;
    return bytes.decoded.toStdString();
}

} // namespace halab
