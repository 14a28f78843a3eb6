#include "gui/kit/widgets/finding_card.h"

#include "gui/kit/platform/browser_words.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/row_frame.h"
#include "gui/kit/widgets/shown_text.h"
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

using deploy::lint::Severity;

QString severityText(Severity severity)
{
    return severity == Severity::Error  ? FindingCard::tr("error")
        : severity == Severity::Warning ? FindingCard::tr("warning")
                                        : FindingCard::tr("hint");
}

QString severityMeaning(Severity severity)
{
    return severity == Severity::Error  ? QStringLiteral("alert")
        : severity == Severity::Warning ? QStringLiteral("pending")
                                        : QStringLiteral("gossip");
}

QString placeText(const deploy::Place& place)
{
    const auto file = shownLine(place.file);
    return place.line > 0 ? FindingCard::tr("%1, line %2").arg(file).arg(place.line) : file;
}

/// The always-visible part of a FindingCard: severity icon, location and message.
class FindingHead final : public QAbstractButton {
public:
    FindingHead(bool hasPlace, QWidget* parent)
        : QAbstractButton(parent)
        , m_hasPlace(hasPlace)
    {
        setObjectName(QStringLiteral("findingHead"));
        setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        setFocusPolicy(hasPlace ? Qt::StrongFocus : Qt::NoFocus);
        setCursor(hasPlace ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }

    void say(Symbol symbol, const QString& meaning, const QString& place, const QString& message, bool isStrong)
    {
        m_symbol = symbol;
        m_meaning = meaning;
        m_place = place;
        m_isStrong = isStrong;
        setText(message);
        updateGeometry();
        update();
    }

    static int textLeft() { return qRound(2.1 * Theme::letter()); }
    QSize sizeHint() const override { return {200, minimumSizeHint().height()}; }
    QSize minimumSizeHint() const override { return {80, messageTop() + messageHeight(width()) + edge}; }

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
        if (m_hasPlace)
            paintRowFrame(painter, *this, false);
        const qreal side = Theme::letter() * 1.15;
        const QFontMetrics first(m_hasPlace ? placeFont() : messageFont());
        drawSymbol(painter, {double(edge), edge + (first.height() - side) / 2, side, side}, m_symbol,
            theme.readable(theme.meaning(m_meaning), theme.colors().panel));
        const int room = width() - textLeft() - edge;
        if (m_hasPlace) {
            painter.setFont(placeFont());
            painter.setPen(theme.colors().muted);
            painter.drawText(QRect(textLeft(), edge, room, first.height()), Qt::AlignLeft | Qt::AlignVCenter,
                first.elidedText(m_place, Qt::ElideMiddle, room));
        }
        painter.setFont(messageFont());
        painter.setPen(theme.colors().text);
        drawWrappedText(painter, {textLeft(), messageTop(), room, messageHeight(width())}, text());
    }

private:
    static constexpr int edge = 4;

    static QFont placeFont() { return Theme::font(0.92); }
    QFont messageFont() const { return Theme::font(1.0, m_isStrong ? QFont::DemiBold : QFont::Normal); }
    int messageTop() const { return m_hasPlace ? edge + QFontMetrics(placeFont()).height() + 1 : edge; }
    int messageHeight(int width) const
    {
        return wrappedTextHeight(text(), messageFont(), std::max(60, width - textLeft() - edge));
    }

    bool m_hasPlace, m_isStrong = false;
    Symbol m_symbol = Symbol::Warning;
    QString m_meaning, m_place;
};

FindingCard::FindingCard(const deploy::lint::Finding& finding, Look look, QWidget* parent)
    : QFrame(parent)
    , m_finding(finding)
    , m_look(look)
    , m_isOpen(look == Look::Note)
{
    setObjectName(QStringLiteral("finding:") + QString::fromStdString(finding.rule));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(6, 4, 6, 4);
    column->setSpacing(2);
    m_head = new FindingHead(look == Look::Folding, this);
    column->addWidget(m_head);
    m_more = new QWidget(this);
    auto* more = new QVBoxLayout(m_more);
    more->setContentsMargins(FindingHead::textLeft(), 2, 4, 6);
    more->setSpacing(8);
    m_excerpt = new WrapLabel(m_more);
    m_excerpt->setProperty("role", "code");
    m_excerpt->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_excerpt->hide();
    m_fix = new WrapLabel(m_more);
    m_fix->setProperty("role", "muted");
    m_fix->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_fix->setText(
        finding.fix.empty() ? QString() : tr("How to fix it: %1").arg(breakable(wordsHere(shownText(finding.fix)))));
    m_fix->setVisible(!finding.fix.empty());
    more->addWidget(m_excerpt);
    more->addWidget(m_fix);
    auto* buttons = new QHBoxLayout;
    buttons->setSpacing(6);
    if (finding.repair) {
        m_mend = new QPushButton(tr("Fix it here"), m_more);
        m_mend->setObjectName(QStringLiteral("mend"));
        m_mend->setToolTip(tr("Changes the line to: %1").arg(shownText(finding.repair->after).trimmed()));
        connect(m_mend, &QPushButton::clicked, this, &FindingCard::mendWanted);
        buttons->addWidget(m_mend);
    }
    m_file = new QPushButton(tr("Show the file"), m_more);
    m_file->setObjectName(QStringLiteral("showFile"));
    m_file->hide();
    connect(m_file, &QPushButton::clicked, this, &FindingCard::fileWanted);
    buttons->addWidget(m_file);
    buttons->addStretch(1);
    more->addLayout(buttons);
    column->addWidget(m_more);
    if (look == Look::Folding)
        connect(m_head, &QAbstractButton::clicked, this, [this] {
            setOpen(!m_isOpen);
            Q_EMIT openChanged(m_isOpen);
        });
    connect(&Theme::instance(), &Theme::changed, this, &FindingCard::applyTheme);
    applyTheme();
}

QAbstractButton* FindingCard::head() const { return m_head; }

void FindingCard::setNumber(int number, int count)
{
    m_number = tr("%1 of %2").arg(number).arg(count);
    tell();
}

void FindingCard::setExcerpt(const QString& lines)
{
    m_excerpt->setText(lines);
    m_excerpt->setVisible(!lines.isEmpty());
}

void FindingCard::setOpen(bool open)
{
    m_isOpen = open;
    tell();
}

void FindingCard::setMended(bool mended)
{
    m_isMended = mended;
    tell();
}

void FindingCard::tell()
{
    const auto severity = m_finding.severity;
    const auto symbol = m_isMended      ? Symbol::Check
        : severity == Severity::Error   ? Symbol::Cross
        : severity == Severity::Warning ? Symbol::Warning
                                        : Symbol::Hint;
    const auto message = shownText(m_finding.message);
    const auto place = placeText(m_finding.place);
    m_head->say(
        symbol, m_isMended ? QStringLiteral("ok") : severityMeaning(severity), place, message, m_isOpen && !m_isMended);
    QStringList told{m_isMended ? tr("fixed") : severityText(severity), place + QStringLiteral(": ") + message};
    if (!m_number.isEmpty())
        told << m_number;
    if (m_look == Look::Folding)
        told << (m_isOpen ? tr("expanded") : tr("collapsed"));
    m_head->setAccessibleName(told.join(QStringLiteral(", ")));
    m_more->setVisible(m_isOpen);
    if (m_mend != nullptr)
        m_mend->setVisible(!m_isMended);
    if (m_look == Look::Folding)
        setLook(this, "card", m_isOpen ? QStringLiteral("current") : QStringLiteral("step"));
    else
        setLook(this, "card", severity == Severity::Error ? QStringLiteral("alert") : QStringLiteral("warning"));
}

void FindingCard::applyTheme()
{
    m_excerpt->setFont(Theme::mono(0.92));
    m_more->layout()->setContentsMargins(FindingHead::textLeft(), 2, 4, 6);
    tell();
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
