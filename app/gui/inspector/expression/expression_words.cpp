#include "gui/inspector/expression/expression_words.h"

#include "promql/functions.h"
#include "promql/token.h"

namespace halab::app {

namespace expression_words_detail {

using Word = ExpressionWord;
using Kind = ExpressionWord::Kind;

bool isWordStart(QChar c) { return (c >= u'a' && c <= u'z') || (c >= u'A' && c <= u'Z') || c == u'_' || c == u':'; }
bool isDigit(QChar c) { return c >= u'0' && c <= u'9'; }

/// "1h30m": numbers with units.
bool isDuration(QStringView text)
{
    qsizetype i = 0;
    while (i < text.size()) {
        const auto first = i;
        while (i < text.size() && isDigit(text[i]))
            ++i;
        if (i == first || i == text.size())
            return false;
        if (text.mid(i).startsWith(u"ms"))
            i += 2;
        else if (QStringView(u"smhdwy").contains(text[i]))
            ++i;
        else
            return false;
    }
    return !text.isEmpty();
}

class Scanner {
public:
    explicit Scanner(QStringView text) : m_text(text) {}

    ScannedExpression scan()
    {
        while (m_at < m_text.size()) {
            if (m_text[m_at].isSpace()) {
                ++m_at;
                continue;
            }
            one(m_text[m_at]);
        }
        return std::move(m_out);
    }

private:
    QChar at(qsizetype i) const { return i < m_text.size() ? m_text[i] : QChar(); }
    bool inside(OpenBracket::Role role) const { return !m_out.open.isEmpty() && m_out.open.last().role == role; }

    void add(Kind kind, qsizetype length, bool closed = true)
    {
        m_out.words.append({.kind = kind, .start = m_at, .length = length, .closed = closed});
        m_at += length;
    }

    void one(QChar c)
    {
        if (c == u'#') {
            const auto end = m_text.indexOf(u'\n', m_at);
            add(Kind::Comment, (end < 0 ? m_text.size() : end) - m_at);
        } else if (c == u'"' || c == u'\'' || c == u'`') {
            string(c);
        } else if (isDigit(c) || (c == u'.' && isDigit(at(m_at + 1)))) {
            number();
        } else if (isWordStart(c) && !(c == u':' && inside(OpenBracket::Role::Range))) {
            word();
        } else if (c == u'(' || c == u'{' || c == u'[') {
            openBracket(c);
        } else if (c == u')' || c == u'}' || c == u']') {
            closeBracket(c);
        } else if (c == u',') {
            if (!m_out.open.isEmpty())
                ++m_out.open.last().commas;
            add(Kind::Comma, 1);
        } else {
            sign(c);
        }
    }

    void string(QChar quote)
    {
        auto end = m_at + 1;
        while (end < m_text.size() && m_text[end] != quote && (quote == u'`' || m_text[end] != u'\n'))
            end += quote != u'`' && m_text[end] == u'\\' ? 2 : 1;
        const bool closed = end < m_text.size() && m_text[end] == quote;
        add(Kind::String, std::min(closed ? end + 1 : end, m_text.size()) - m_at, closed);
    }

    void number()
    {
        auto end = m_at;
        const bool hex = at(m_at) == u'0' && at(m_at + 1).toLower() == u'x';
        while (end < m_text.size()) {
            const auto c = m_text[end];
            const bool exponentSign = (c == u'+' || c == u'-') && end > m_at && !hex && m_text[end - 1].toLower() == u'e' && isDigit(at(end + 1));
            if (!isDigit(c) && !isWordStart(c) && c != u'.' && !exponentSign)
                break;
            if (c == u':')
                break;
            ++end;
        }
        add(isDuration(m_text.mid(m_at, end - m_at)) ? Kind::Duration : Kind::Number, end - m_at);
    }

    void word()
    {
        auto end = m_at;
        const bool labels = inside(OpenBracket::Role::Matchers) || inside(OpenBracket::Role::Labels);
        while (end < m_text.size() && (isWordStart(m_text[end]) || isDigit(m_text[end])) && !(labels && m_text[end] == u':'))
            ++end;
        if (end == m_at)
            return add(Kind::Unknown, 1);
        add(labels ? Kind::Label : kindOf(m_text.mid(m_at, end - m_at), end), end - m_at);
    }

    QChar nextSign(qsizetype from) const
    {
        while (from < m_text.size() && m_text[from].isSpace())
            ++from;
        return at(from);
    }

    Kind kindOf(QStringView word, qsizetype end) const
    {
        const auto name = word.toString().toStdString();
        const auto next = nextSign(end);
        const auto lower = word.toString().toLower();
        if (lower == u"inf" || lower == u"nan")
            return Kind::Number;
        const bool selector = next == u'{' || next == u'[';
        if (const auto token = promql::keyword(name); token != promql::Token::Identifier && !selector) {
            const bool afterAt = !m_out.words.isEmpty() && m_text[m_out.words.last().start] == u'@';
            if (token == promql::Token::Start || token == promql::Token::End)
                return afterAt ? Kind::Keyword : Kind::Metric;
            return promql::isAggregator(token) ? Kind::Aggregation : Kind::Keyword;
        }
        if (next == u'(')
            return promql::findFunction(name) ? Kind::Function : Kind::Unknown;
        return Kind::Metric;
    }

    void openBracket(QChar c)
    {
        using Role = OpenBracket::Role;
        Role role = c == u'{' ? Role::Matchers : c == u'[' ? Role::Range : Role::Group;
        if (c == u'(' && !m_out.words.isEmpty()) {
            const auto& before = m_out.words.last();
            const auto name = m_text.mid(before.start, before.length).toString().toLower();
            static const QStringList lists{QStringLiteral("by"), QStringLiteral("without"), QStringLiteral("on"), QStringLiteral("ignoring"),
                QStringLiteral("group_left"), QStringLiteral("group_right")};
            if (before.kind == Kind::Keyword && lists.contains(name))
                role = Role::Labels;
            else if (before.kind == Kind::Function || before.kind == Kind::Aggregation || before.kind == Kind::Unknown || aggregates())
                role = Role::Call;
        }
        m_out.open.append({.role = role, .word = m_out.words.size()});
        add(Kind::Open, 1);
    }

    /// Whether what stands before is `sum by (…)`.
    bool aggregates() const
    {
        const auto& last = m_out.words.last();
        if (last.kind != Kind::Close || last.partner < 2)
            return false;
        return m_out.words[last.partner - 1].kind == Kind::Keyword && m_out.words[last.partner - 2].kind == Kind::Aggregation;
    }

    void closeBracket(QChar c)
    {
        const auto opener = c == u')' ? u'(' : c == u'}' ? u'{' : u'[';
        qsizetype partner = -1;
        if (!m_out.open.isEmpty() && m_text[m_out.words[m_out.open.last().word].start] == opener) {
            partner = m_out.open.takeLast().word;
            m_out.words[partner].partner = m_out.words.size();
        }
        add(Kind::Close, 1);
        m_out.words.last().partner = partner;
    }

    void sign(QChar c)
    {
        const auto two = m_text.mid(m_at, 2);
        for (const auto known : {u"==", u"!=", u"=~", u"!~", u">=", u"<="})
            if (two == known)
                return add(Kind::Operator, 2);
        add(QStringView(u"+-*/%^=<>@:").contains(c) ? Kind::Operator : Kind::Unknown, 1);
    }

    QStringView m_text;
    qsizetype m_at = 0;
    ScannedExpression m_out;
};

} // namespace expression_words_detail

ScannedExpression scanExpression(QStringView text) { return expression_words_detail::Scanner(text).scan(); }

} // namespace halab::app
