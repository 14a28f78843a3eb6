#include "gui/kit/widgets/term_label.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/term_marks.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

/// Wraps text at about 60 characters, because Qt doesn't wrap plain-text tooltips.
QString tipLines(const QString& text)
{
    constexpr qsizetype letters = 60;
    QString out;
    qsizetype begin = 0;
    for (const auto& word : text.split(u' ')) {
        const bool isFull = out.size() + word.size() - begin > letters;
        out += (out.isEmpty() ? QString() : QString(isFull ? u'\n' : u' ')) + word;
        if (isFull)
            begin = out.size() - word.size();
    }
    return out;
}

QString termTip(int term)
{
    const auto& one = Glossary::instance().terms().value(term);
    return QStringLiteral("%1: %2").arg(one.name, one.text);
}

} // namespace

TermLabel::TermLabel(QWidget* parent)
    : WrapLabel(parent)
{
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
    connect(&Theme::instance(), &Theme::changed, this, &TermLabel::render);
    connect(this, &QLabel::linkActivated, this, [this](const QString& link) {
        m_pointedAt = link; // a tap has no preceding hover
        explain(QCursor::pos());
    });
    connect(this, &QLabel::linkHovered, this, [this](const QString& link) {
        m_pointedAt = link;
        if (link.isEmpty())
            QToolTip::hideText();
    });
}

void TermLabel::showText(std::string_view markdown, const QSet<int>& terms, int lineHeight)
{
    if (markdown == m_markdown && terms == m_terms && lineHeight == m_lineHeight)
        return;
    m_markdown = markdown;
    m_terms = terms;
    m_lineHeight = lineHeight;
    render();
    QStringList explanations;
    for (const int term : terms)
        explanations << termTip(term);
    explanations.sort();
    setAccessibleDescription(explanations.join(u'\n'));
}

void TermLabel::render()
{
    m_codeLetters = codeLetters();
    showLabText(this, m_markdown, m_lineHeight, m_codeLetters);
    if (!m_terms.isEmpty())
        setText(withTerms(QLabel::text(), m_terms));
}

int TermLabel::codeLetters() const
{
    auto code = Theme::mono();
    code.setPixelSize(std::max(1, fontInfo().pixelSize()));
    return int(contentsRect().width() / QFontMetricsF(code).horizontalAdvance(u'0')) - 1; // leave space for a full stop
}

void TermLabel::resizeEvent(QResizeEvent* event)
{
    if (m_markdown.find('`') != std::string::npos && codeLetters() != m_codeLetters)
        render();
    WrapLabel::resizeEvent(event);
}

bool TermLabel::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip || m_pointedAt.isEmpty())
        return WrapLabel::event(event);
    explain(static_cast<QHelpEvent*>(event)->globalPos());
    return true;
}

void TermLabel::explain(const QPoint& where)
{
    QToolTip::showText(where, tipLines(termTip(m_pointedAt.section(u':', 1).toInt())), this);
}

} // namespace halab::app
