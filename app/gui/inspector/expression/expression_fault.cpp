#include "gui/inspector/expression/expression_fault.h"

#include "promql/parser.h"

namespace halab::app {

namespace {

/// Of the byte in the text's UTF-8.
qsizetype positionOfByte(const std::string& bytes, std::size_t byte)
{
    return QString::fromUtf8(bytes.data(), qsizetype(std::min(byte, bytes.size()))).size();
}

} // namespace

std::optional<ExpressionFault> faultOf(const QString& text, const promql::Semantics& semantics)
{
    if (text.trimmed().isEmpty())
        return std::nullopt;
    const auto bytes = text.toStdString();
    const auto parsed = promql::parse(bytes, semantics);
    if (parsed)
        return std::nullopt;
    const auto& fault = parsed.error();
    ExpressionFault out;
    out.message = QString::fromStdString(promql::faultText(bytes, fault));
    out.start = positionOfByte(bytes, fault.position);
    out.length = positionOfByte(bytes, fault.end) - out.start;
    // Behind the last word there is nothing to draw a line under: the last word itself is underlined then.
    qsizetype last = text.size();
    while (last > 0 && text[last - 1].isSpace())
        --last;
    out.atEnd = out.start >= last;
    if (out.atEnd) {
        out.start = last - 1;
        out.length = 1;
    }
    out.length = std::max<qsizetype>(out.length, 1);
    return out;
}

} // namespace halab::app
