#include "base/text_file.h"

#include "base/letters.h"

#include <QStringConverter>

namespace halab {

std::string decodeTextFile(std::string_view bytes)
{
    auto text = toUtf8(bytes);
    std::size_t length = 0;
    char previous = 0;
    for (const char c : text) {
        if (c != '\n' || previous != '\r')
            text[length++] = c == '\r' ? '\n' : c;
        previous = c;
    }
    text.resize(length);
    return text;
}

bool hasByteOrderMark(std::string_view bytes) { return QStringConverter::encodingForData(bytes).has_value(); }

} // namespace halab
