#include "gui/kit/widgets/text/term_label.h"

#include "common/glossary.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/glossary_links.h"
#include "gui/kit/widgets/text/markup.h"

#include <QFontMetricsF>
#include <QHelpEvent>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

/// The start of the link to a name. The name's index follows.
constexpr QStringView nameLinkPrefix = u"name:";

/// Wraps text at about 60 characters, because Qt doesn't wrap plain-text tooltips.
QString wrapToolTipText(const QString& text)
{
    constexpr qsizetype lineCharsMax = 60;
    QString out;
    qsizetype lineStart = 0;
    for (const auto& word : text.split(u' ')) {
        const bool isFull = out.size() + word.size() - lineStart > lineCharsMax;
        out += (out.isEmpty() ? QString() : QString(isFull ? u'\n' : u' ')) + word;
        if (isFull)
            lineStart = out.size() - word.size();
    }
    return out;
}

QString termDefinitionText(int term)
{
    const auto& entry = Glossary::instance().terms().value(term);
    return QStringLiteral("%1: %2").arg(entry.name, entry.text);
}

} // namespace

TermLabel::TermLabel(QWidget* parent)
    : WrapLabel(parent)
{
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::LinksAccessibleByMouse);
    connect(&Theme::instance(), &Theme::changed, this, &TermLabel::render);
    connect(this, &QLabel::linkActivated, this, [this](const QString& link) {
        if (link.startsWith(nameLinkPrefix))
            return Q_EMIT nameActivated(m_linkedNames.value(link.mid(nameLinkPrefix.size()).toInt()));
        m_hoveredLink = link; // a tap has no preceding hover
        showTermToolTip(QCursor::pos());
    });
    connect(this, &QLabel::linkHovered, this, [this](const QString& link) {
        m_hoveredLink = link.startsWith(nameLinkPrefix) ? QString() : link;
        if (m_hoveredLink.isEmpty())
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
        explanations << termDefinitionText(term);
    explanations.sort();
    setAccessibleDescription(explanations.join(u'\n'));
}

void TermLabel::render()
{
    m_codeCharsPerLine = codeCharsPerLine();
    showLabText(this, m_markdown, m_lineHeight, m_codeCharsPerLine);
    if (!m_terms.isEmpty() || !m_linkedNames.isEmpty())
        setText(withNameLinks(linkGlossaryTerms(QLabel::text(), m_terms)));
}

void TermLabel::setLinkedNames(const QStringList& names, bool isMarked)
{
    if (names == m_linkedNames && (names.isEmpty() || isMarked == m_areNamesMarked))
        return;
    m_linkedNames = names;
    m_areNamesMarked = isMarked;
    render();
}

QString TermLabel::withNameLinks(QString html) const
{
    const auto& colors = Theme::instance().colors();
    const auto style = m_areNamesMarked ? QStringLiteral("color:%1").arg(colors.accentText.name())
                                        : QStringLiteral("color:%1; text-decoration:none").arg(colors.text.name());
    for (qsizetype i = 0; i < m_linkedNames.size(); ++i) {
        const auto bold = QStringLiteral("<b>%1</b>").arg(m_linkedNames[i].toHtmlEscaped());
        html.replace(bold,
            QStringLiteral("<a href=\"%1%2\" style=\"%3\">%4</a>")
                .arg(nameLinkPrefix, QString::number(i), style, bold));
    }
    return html;
}

int TermLabel::codeCharsPerLine() const
{
    auto codeFont = Theme::mono();
    codeFont.setPixelSize(std::max(1, fontInfo().pixelSize()));
    // leave space for a full stop
    return int(contentsRect().width() / QFontMetricsF(codeFont).horizontalAdvance(u'0')) - 1;
}

void TermLabel::resizeEvent(QResizeEvent* event)
{
    if (m_markdown.contains('`') && codeCharsPerLine() != m_codeCharsPerLine)
        render();
    WrapLabel::resizeEvent(event);
}

bool TermLabel::event(QEvent* event)
{
    if (event->type() != QEvent::ToolTip || m_hoveredLink.isEmpty())
        return WrapLabel::event(event);
    showTermToolTip(static_cast<QHelpEvent*>(event)->globalPos());
    return true;
}

void TermLabel::showTermToolTip(const QPoint& globalPos)
{
    QToolTip::showText(globalPos, wrapToolTipText(termDefinitionText(m_hoveredLink.section(u':', 1).toInt())), this);
}

} // namespace halab::app
