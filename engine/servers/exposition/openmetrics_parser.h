#pragma once

// OpenMetrics 1.0. Source of the rules: Prometheus' model/textparse/openmetricsparse.go, 2.42 and 3.5.

#include "exposition/lexer.h"
#include "exposition/parser.h"

namespace halab::exposition {

class OpenMetricsParser final : public Parser {
public:
    explicit OpenMetricsParser(std::string_view body, ParserVersion rules = ParserVersion::V2_42)
        : Parser(body, Format::OpenMetrics, rules), m_lexer(body, rules)
    {
    }

    Result<EntryKind> next() override;

private:
    Result<EntryKind> readEntry();
    Result<EntryKind> readMeta(EntryKind kind, std::string_view word);
    Status checkMeta(EntryKind kind) const;
    Result<EntryKind> readSeries(std::size_t start);
    Result<EntryKind> readNameless(std::size_t start);
    Status readLabels(LabelViews& labels, bool isExemplar);
    Result<double> readValue(Token token, std::string_view behind);
    Result<EntryKind> readRest();
    /// What most lines have behind the value, without the lexer; false: nothing was done.
    bool readPlainRest(std::size_t& at);
    bool supportsExemplars() const;
    Result<EntryKind> readExemplar();
    Result<std::int64_t> readTimestamp(std::string_view what);

    OpenMetricsLexer m_lexer;
};

} // namespace halab::exposition
