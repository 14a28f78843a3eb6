#include "gui/kit/widgets/finding_card.h"

#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/kit/widgets/wrapped_text.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

using lint::Severity;

QString severityText(Severity severity)
{
    return severity == Severity::Error  ? FindingCard::tr("error")
        : severity == Severity::Warning ? FindingCard::tr("warning")
                                        : FindingCard::tr("hint");
}

QString severityColorName(Severity severity)
{
    return severity == Severity::Error  ? QStringLiteral("alert")
        : severity == Severity::Warning ? QStringLiteral("pending")
                                        : QStringLiteral("gossip");
}

QString locationText(const SourceLocation& location)
{
    const auto file = sanitizeLine(location.file);
    return location.line > 0 ? FindingCard::tr("%1, line %2").arg(file).arg(location.line) : file;
}

/// The always-visible part of a FindingCard: severity icon, location and message.
class FindingCardHeader final : public QAbstractButton {
public:
    FindingCardHeader(bool showsLocation, QWidget* parent)
        : QAbstractButton(parent)
        , m_showsLocation(showsLocation)
    {
        setObjectName(QStringLiteral("findingHead"));
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        setFocusPolicy(showsLocation ? Qt::StrongFocus : Qt::NoFocus);
        setCursor(showsLocation ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }

    void setContent(
        Symbol symbol, const QString& colorName, const QString& location, const QString& message, bool isBold)
    {
        m_symbol = symbol;
        m_colorName = colorName;
        m_location = location;
        m_isBold = isBold;
        setText(message);
        updateGeometry();
        update();
    }

    static int textLeft() { return qRound(2.1 * Theme::letter()); }
    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override { return {80, messageTop() + messageHeight(width()) + padding}; }

protected:
    void resizeEvent(QResizeEvent* event) override
    {
        QAbstractButton::resizeEvent(event);
        if (event->oldSize().width() != width() || height() != minimumSizeHint().height())
            updateGeometry();
    }

    void paintEvent(QPaintEvent* /*event*/) override
    {
        const auto& theme = Theme::instance();
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        if (m_showsLocation)
            paintRowFrame(painter, *this, false);
        const qreal side = Theme::letter() * 1.15;
        const QFontMetrics firstLineMetrics(m_showsLocation ? locationFont() : messageFont());
        drawSymbol(painter, {double(padding), padding + (firstLineMetrics.height() - side) / 2, side, side}, m_symbol,
            theme.readable(theme.meaning(m_colorName), theme.colors().panel));
        const int textWidth = width() - textLeft() - padding;
        if (m_showsLocation) {
            painter.setFont(locationFont());
            painter.setPen(theme.colors().muted);
            painter.drawText(QRect(textLeft(), padding, textWidth, firstLineMetrics.height()),
                Qt::AlignLeft | Qt::AlignVCenter, firstLineMetrics.elidedText(m_location, Qt::ElideMiddle, textWidth));
        }
        painter.setFont(messageFont());
        painter.setPen(theme.colors().text);
        drawWrappedText(painter, {textLeft(), messageTop(), textWidth, messageHeight(width())}, text());
    }

private:
    static constexpr int padding = 4;

    static QFont locationFont() { return Theme::font(0.92); }
    QFont messageFont() const { return Theme::font(1.0, m_isBold ? QFont::DemiBold : QFont::Normal); }
    int messageTop() const { return m_showsLocation ? padding + QFontMetrics(locationFont()).height() + 1 : padding; }
    int messageHeight(int width) const
    {
        return wrappedTextHeight(text(), messageFont(), std::max(60, width - textLeft() - padding));
    }

    bool m_showsLocation, m_isBold = false;
    Symbol m_symbol = Symbol::Warning;
    QString m_colorName, m_location;
};

FindingCard::FindingCard(const lint::CheckFinding& finding, Style cardStyle, QWidget* parent)
    : QFrame(parent)
    , m_finding(finding)
    , m_style(cardStyle)
    , m_isExpanded(cardStyle == Style::Inline)
{
    setObjectName(QStringLiteral("finding:") + QString::fromStdString(finding.rule));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(6, 4, 6, 4);
    column->setSpacing(2);
    m_header = new FindingCardHeader(cardStyle == Style::Collapsible, this);
    column->addWidget(m_header);
    m_details = new QWidget(this);
    auto* detailsLayout = new QVBoxLayout(m_details);
    detailsLayout->setContentsMargins(FindingCardHeader::textLeft(), 2, 4, 6);
    detailsLayout->setSpacing(8);
    m_excerpt = new WrapLabel(m_details);
    m_excerpt->setProperty("role", "code");
    m_excerpt->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_excerpt->hide();
    m_fixLabel = new WrapLabel(m_details);
    m_fixLabel->setProperty("role", "muted");
    m_fixLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_fixLabel->setText(finding.fix.empty()
            ? QString()
            : tr("How to fix it: %1").arg(addBreakHints(adaptTextForPlatform(sanitizeText(finding.fix)))));
    m_fixLabel->setVisible(!finding.fix.empty());
    detailsLayout->addWidget(m_excerpt);
    detailsLayout->addWidget(m_fixLabel);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(6);
    if (finding.repair) {
        m_repairButton = new QPushButton(tr("Fix it here"), m_details);
        m_repairButton->setObjectName(QStringLiteral("mend"));
        m_repairButton->setToolTip(tr("Changes the line to: %1").arg(sanitizeText(finding.repair->after).trimmed()));
        connect(m_repairButton, &QPushButton::clicked, this, &FindingCard::repairRequested);
        buttons->addWidget(m_repairButton);
    }
    m_showFileButton = new QPushButton(tr("Show the file"), m_details);
    m_showFileButton->setObjectName(QStringLiteral("showFile"));
    m_showFileButton->hide();
    connect(m_showFileButton, &QPushButton::clicked, this, &FindingCard::showFileRequested);
    buttons->addWidget(m_showFileButton);
    buttons->addStretch(1);
    detailsLayout->addLayout(buttons);
    column->addWidget(m_details);
    if (cardStyle == Style::Collapsible)
        connect(m_header, &QAbstractButton::clicked, this, [this] {
            setExpanded(!m_isExpanded);
            Q_EMIT expandedChanged(m_isExpanded);
        });
    connect(&Theme::instance(), &Theme::changed, this, &FindingCard::applyTheme);
    applyTheme();
}

QAbstractButton* FindingCard::header() const { return m_header; }

void FindingCard::setListPosition(int number, int count)
{
    m_listPositionText = tr("%1 of %2").arg(number).arg(count);
    refresh();
}

void FindingCard::setExcerpt(const QString& lines)
{
    m_excerpt->setText(lines);
    m_excerpt->setVisible(!lines.isEmpty());
}

void FindingCard::setExpanded(bool expanded)
{
    m_isExpanded = expanded;
    refresh();
}

void FindingCard::setRepaired(bool repaired)
{
    m_isRepaired = repaired;
    refresh();
}

void FindingCard::refresh()
{
    const auto severity = m_finding.severity;
    const auto symbol = m_isRepaired    ? Symbol::Check
        : severity == Severity::Error   ? Symbol::Cross
        : severity == Severity::Warning ? Symbol::Warning
                                        : Symbol::Hint;
    const auto message = sanitizeText(m_finding.message);
    const auto location = locationText(m_finding.location);
    m_header->setContent(symbol, m_isRepaired ? QStringLiteral("ok") : severityColorName(severity), location, message,
        m_isExpanded && !m_isRepaired);
    QStringList nameParts{
        m_isRepaired ? tr("fixed") : severityText(severity), location + QStringLiteral(": ") + message};
    if (!m_listPositionText.isEmpty())
        nameParts << m_listPositionText;
    if (m_style == Style::Collapsible)
        nameParts << (m_isExpanded ? tr("expanded") : tr("collapsed"));
    m_header->setAccessibleName(nameParts.join(QStringLiteral(", ")));
    m_details->setVisible(m_isExpanded);
    if (m_repairButton != nullptr)
        m_repairButton->setVisible(!m_isRepaired);
    if (m_style == Style::Collapsible)
        setLook(this, "card", m_isExpanded ? QStringLiteral("current") : QStringLiteral("step"));
    else
        setLook(this, "card", severity == Severity::Error ? QStringLiteral("alert") : QStringLiteral("warning"));
}

void FindingCard::applyTheme()
{
    m_excerpt->setFont(Theme::mono(0.92));
    m_details->layout()->setContentsMargins(FindingCardHeader::textLeft(), 2, 4, 6);
    refresh();
}

void FindingCard::enterEvent(QEnterEvent* event)
{
    QFrame::enterEvent(event);
    Q_EMIT hovered(true);
}

void FindingCard::leaveEvent(QEvent* event)
{
    QFrame::leaveEvent(event);
    Q_EMIT hovered(false);
}

} // namespace halab::app
