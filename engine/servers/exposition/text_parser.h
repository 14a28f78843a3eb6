#pragma once

// The text format. Source of the rules: Prometheus' model/textparse/promparse.go, 2.42 and 3.5.

#include "exposition/lexer.h"
#include "exposition/parser.h"

namespace halab::exposition {

class TextParser final : public Parser {
public:
    explicit TextParser(std::string_view body, ParserVersion rules = ParserVersion::V2_42)
        : Parser(body, Format::Text, rules), m_lexer(body, rules)
    {
    }

    Result<EntryKind> next() override;

private:
    Result<EntryKind> readEntry(std::size_t start);
    Result<EntryKind> readMeta(EntryKind kind, std::string_view word);
    Result<EntryKind> readSeries(std::size_t start);
    Result<EntryKind> readNameless(std::size_t start);
    Result<EntryKind> readValue(Token token);
    Status readLabels();
    Result<EntryKind> readTimestamp();

    TextLexer m_lexer;
};

} // namespace halab::exposition
