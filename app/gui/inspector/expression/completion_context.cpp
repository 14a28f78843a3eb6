#include "gui/inspector/expression/completion_context.h"

#include "gui/inspector/expression/expression_words.h"

namespace halab::app {

namespace completion_context_detail {

using Word = ExpressionWord;
using Kind = ExpressionWord::Kind;
using Role = OpenBracket::Role;
using Place = CompletionContext::Place;

class Finder {
public:
    Finder(const QString& text, qsizetype cursor)
        : m_text(text), m_cursor(std::clamp<qsizetype>(cursor, 0, text.size())), m_whole(scanExpression(text))
    {
    }

    CompletionContext find()
    {
        m_out.start = m_out.end = m_cursor;
        if (const auto* touched = wordAtCursor()) {
            if (touched->kind == Kind::Comment)
                return m_out;
            if (touched->kind == Kind::String)
                return inString(*touched);
            m_out.start = touched->start;
            m_out.end = touched->end();
            m_touchesNumber = touched->kind == Kind::Number || touched->kind == Kind::Duration;
        }
        m_out.typed = m_text.mid(m_out.start, m_cursor - m_out.start);
        m_before = scanExpression(QStringView(m_text).left(m_out.start));
        if (!m_before.words.isEmpty() && m_before.words.last().kind == Kind::Comment && !m_text.mid(m_before.words.last().end(), m_out.start - m_before.words.last().end()).contains(u'\n'))
            return m_out;
        if (m_before.open.isEmpty())
            return outside();
        switch (m_before.open.last().role) {
        case Role::Matchers:
            return inBraces();
        case Role::Labels:
            return inList();
        case Role::Range:
            m_out.place = Place::Duration;
            return m_out;
        case Role::Group:
        case Role::Call:
            break;
        }
        return outside();
    }

private:
    QString text(const Word& word) const { return m_text.mid(word.start, word.length); }
    bool is(const Word& word, const char* what) const { return text(word).compare(QLatin1String(what), Qt::CaseInsensitive) == 0; }

    /// The word that the cursor stands in or right behind, if it is one that can be gone on with.
    const Word* wordAtCursor() const
    {
        for (const auto& word : m_whole.words) {
            const bool string = word.kind == Kind::String;
            const bool in = word.start < m_cursor && (m_cursor < word.end() || (m_cursor == word.end() && (!string || !word.closed)));
            if (!in)
                continue;
            switch (word.kind) {
            case Kind::Operator:
            case Kind::Open:
            case Kind::Close:
            case Kind::Comma:
                return nullptr;
            case Kind::Unknown:
                if (!m_text[word.start].isLetter())
                    return nullptr;
                break;
            default:
                break;
            }
            return &word;
        }
        return nullptr;
    }

    static bool isMatch(const QString& sign) { return sign == u"=" || sign == u"!=" || sign == u"=~" || sign == u"!~"; }

    /// Names of labels since the innermost bracket, and which of them waits for its value.
    void readBraces()
    {
        const auto open = m_before.open.last().word;
        QString label;
        bool valueNext = false;
        for (qsizetype i = open + 1; i < m_before.words.size(); ++i) {
            const auto& word = m_before.words[i];
            if (word.kind == Kind::Label) {
                label = text(word);
                m_out.used << label;
                m_needsSign = true;
            } else if (word.kind == Kind::Operator && isMatch(text(word))) {
                valueNext = true;
                m_needsSign = m_valueDone = false;
            } else if (word.kind == Kind::Comma) {
                if (!valueNext && m_valueDone) // {"a.b", …
                    m_out.metrics << label;
                valueNext = m_needsSign = m_valueDone = false;
                label.clear();
            } else if (word.kind == Kind::String) {
                const auto inner = text(word).mid(1).chopped(word.closed ? 1 : 0);
                m_valueDone = true;
                if (!valueNext) // a name in quotes, of a label or of the metric
                    label = inner;
                else if (label == u"__name__")
                    m_out.metrics << inner;
            }
        }
        if (open > 0 && m_before.words[open - 1].kind == Kind::Metric)
            m_out.metrics << text(m_before.words[open - 1]);
        m_out.label = valueNext ? label : QString();
        if (valueNext && !m_out.used.isEmpty())
            m_out.used.removeLast();
    }

    CompletionContext inBraces()
    {
        readBraces();
        if (m_valueDone || m_needsSign)
            return nothing();
        m_out.place = m_out.label.isEmpty() ? Place::LabelName : Place::LabelValue;
        m_out.inMatchers = m_out.label.isEmpty();
        return m_out;
    }

    CompletionContext inList()
    {
        const auto open = m_before.open.last().word;
        bool comma = true;
        for (qsizetype i = open + 1; i < m_before.words.size(); ++i) {
            comma = m_before.words[i].kind == Kind::Comma;
            if (m_before.words[i].kind == Kind::Label)
                m_out.used << text(m_before.words[i]);
        }
        if (!comma)
            return nothing();
        m_out.place = Place::LabelName;
        m_out.metrics = metricsOfAggregation(open);
        return m_out;
    }

    /// The metrics that `by (` at this word groups; of on and the like all in the expression.
    QStringList metricsOfAggregation(qsizetype open) const
    {
        qsizetype from = 0, to = m_whole.words.size();
        const bool groups = open > 1 && (is(m_whole.words[open - 1], "by") || is(m_whole.words[open - 1], "without"));
        if (groups && m_whole.words[open - 2].kind == Kind::Close && m_whole.words[open - 2].partner >= 0) {
            from = m_whole.words[open - 2].partner;
            to = open - 2;
        } else if (const auto close = m_whole.words[open].partner; groups && close >= 0 && close + 1 < m_whole.words.size()
                   && m_whole.words[close + 1].kind == Kind::Open) {
            from = close + 1;
            to = m_whole.words[from].partner >= 0 ? m_whole.words[from].partner : to;
        }
        QStringList names;
        for (qsizetype i = from; i < to; ++i)
            if (m_whole.words[i].kind == Kind::Metric && !names.contains(text(m_whole.words[i])))
                names << text(m_whole.words[i]);
        return names;
    }

    CompletionContext inString(const Word& word)
    {
        m_before = scanExpression(QStringView(m_text).left(word.start));
        m_out.start = word.start + 1;
        m_out.end = word.end() - (word.closed ? 1 : 0);
        m_out.typed = m_text.mid(m_out.start, m_cursor - m_out.start);
        m_out.quoted = true;
        if (m_before.open.isEmpty())
            return nothing();
        const auto& open = m_before.open.last();
        if (open.role == Role::Matchers) {
            readBraces();
            m_out.place = m_out.label.isEmpty() ? Place::Nothing : Place::LabelValue;
            return m_out;
        }
        if (open.role == Role::Call && open.word > 0) {
            const auto& callee = m_before.words[open.word - 1];
            const bool name = (is(callee, "label_replace") && (open.commas == 1 || open.commas == 3))
                || (is(callee, "label_join") && (open.commas == 1 || open.commas >= 3));
            if (name) {
                m_out.place = Place::LabelName;
                for (qsizetype i = open.word; i < m_before.words.size(); ++i)
                    if (m_before.words[i].kind == Kind::Metric)
                        m_out.metrics << text(m_before.words[i]);
                return m_out;
            }
        }
        return nothing();
    }

    CompletionContext nothing()
    {
        m_out = {};
        m_out.start = m_out.end = m_cursor;
        return m_out;
    }

    CompletionContext outside()
    {
        const Word* last = m_before.words.isEmpty() ? nullptr : &m_before.words.last();
        while (last && last->kind == Kind::Comment)
            last = last == m_before.words.constData() ? nullptr : last - 1;
        if (last && is(*last, "offset") && last->kind == Kind::Keyword) {
            m_out.place = Place::Duration;
            return m_out;
        }
        if (last && last->kind == Kind::Operator && is(*last, "@")) {
            m_out.place = Place::AtTime;
            return m_out;
        }
        if (m_touchesNumber)
            return nothing();
        if (!last) {
            m_out.place = Place::Operand;
            return m_out;
        }
        return behind(*last);
    }

    CompletionContext behind(const Word& last)
    {
        switch (last.kind) {
        case Kind::Operator:
            m_out.afterOperator = true;
            m_out.place = Place::Operand;
            return m_out;
        case Kind::Keyword:
            m_out.afterOperator = !is(last, "bool") && !is(last, "by") && !is(last, "without");
            m_out.place = is(last, "by") || is(last, "without") || is(last, "on") || is(last, "ignoring") ? Place::Nothing : Place::Operand;
            return m_out;
        case Kind::Open:
        case Kind::Comma:
            m_out.place = Place::Operand;
            return m_out;
        case Kind::Aggregation:
            m_out.place = Place::AfterAggregation;
            return m_out;
        case Kind::Close:
            return behindClosed(last);
        default:
            m_out.place = Place::AfterOperand;
            return m_out;
        }
    }

    CompletionContext behindClosed(const Word& close)
    {
        m_out.place = Place::AfterOperand;
        if (close.partner < 1)
            return m_out;
        const auto& words = m_before.words;
        const auto& owner = words[close.partner - 1];
        if (owner.kind == Kind::Keyword && (is(owner, "on") || is(owner, "ignoring"))) {
            m_out.place = Place::Operand;
            m_out.afterMatching = true;
        } else if (owner.kind == Kind::Keyword && (is(owner, "group_left") || is(owner, "group_right"))) {
            m_out.place = Place::Operand;
        } else if (owner.kind == Kind::Keyword && close.partner >= 2 && words[close.partner - 2].kind == Kind::Aggregation) {
            m_out.place = Place::Nothing; // `sum by (job)`: a bracket follows
        } else if (owner.kind == Kind::Aggregation) {
            m_out.aggregated = true;
        }
        return m_out;
    }

    const QString& m_text;
    const qsizetype m_cursor;
    const ScannedExpression m_whole; ///< of the whole text
    ScannedExpression m_before;      ///< of what stands before the word at the cursor
    CompletionContext m_out;
    bool m_touchesNumber = false, m_needsSign = false, m_valueDone = false;
};

} // namespace completion_context_detail

CompletionContext completionContext(const QString& text, qsizetype cursor)
{
    return completion_context_detail::Finder(text, cursor).find();
}

} // namespace halab::app
