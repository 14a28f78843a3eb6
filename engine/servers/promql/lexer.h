#pragma once

// Cuts an expression into items. Lazy: the parser asks for one at a time, so that of two errors the one comes first
// that the real program meets first. Source: Prometheus promql/parser/lex.go.

#include "promql/token.h"

#include <string_view>

namespace halab::promql {

class Lexer {
public:
    /// A series description (`foo{a="b"} 1 2+3x4`) has values behind its metric, where blanks count and a number is
    /// never hexadecimal, because its x means "times".
    enum class Language { Expression, SeriesDescription };

    /// `semantics` outlives the lexer.
    Lexer(std::string_view input, Language language, const Semantics& semantics)
        : m_input(input), m_semantics(semantics), m_series(language == Language::SeriesDescription)
    {
    }

    /// The next item that is not a comment. After an error or the end always EndOfInput.
    Item next();

    /// The next byte that is not read yet: behind an error, what the error is about.
    std::size_t position() const { return m_position; }

private:
    static constexpr char32_t endOfInput = 0xffffffff;
    static constexpr char32_t badRune = 0xfffd;

    char32_t advance();
    void backup() { m_position -= m_width; }
    char32_t peek();
    bool accept(std::string_view any);
    void acceptRun(std::string_view any);
    void skipSpaces();

    Item emit(Token token);
    Item error(std::string message);

    Item outside();
    Item outsideSign(char32_t c);
    Item bracket(char32_t c);
    Item parenthesis(char32_t c);
    Item insideBraces();
    Item value();
    Item histogram();
    Item word(bool braces);
    /// Consumes the current word and returns true if it names a function that a duration may call.
    bool acceptDurationFunction();
    Item numberOrDuration();
    Item durationInBracket();
    Item calculationInBracket();
    Item string(char32_t quote);
    Item rawString();
    bool escape(char32_t quote, std::string& problem);
    bool scanNumber();
    bool scanGroupedNumber();
    bool acceptRemainingDuration();

    std::string_view m_input;
    const Semantics& m_semantics;
    std::size_t m_start = 0;    ///< of the item being read
    std::size_t m_position = 0; ///< next byte
    std::size_t m_width = 0;    ///< of the rune read last
    int m_parens = 0;
    bool m_braceOpen = false;
    bool m_bracketOpen = false;
    bool m_gotColon = false;
    bool m_durationNext = false; ///< behind '[', before a number or a duration
    bool m_gotDuration = false; ///< in some bracket so far
    bool m_finished = false;
    bool m_series;
    bool m_inValues = false; ///< behind the metric of a series description
};

} // namespace halab::promql
