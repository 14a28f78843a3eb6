#include "gui/learn/course/exercise_row.h"

#include "gui/kit/theme/shapes.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/course/present_icon.h"
#include "gui/learn/course/text_scaling.h"

#include <QFocusEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QTimer>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int rowTitleLinesMax = 2;
constexpr int focusToolTipDelayMs = 900;

QFont rowTitleFont() { return Theme::font(1.0, QFont::Medium); }
QFont rowSubtitleFont() { return Theme::font(12.0 / 13); }
QFont rowStatusFont() { return Theme::font(1.0, QFont::DemiBold); }

/// Shortens `text` until it fits on two lines.
QString elideRowTitle(QString text, const QFontMetrics& metrics, int width)
{
    const auto height = [&] { return metrics.boundingRect(0, 0, width, 10'000, Qt::TextWordWrap, text).height(); };
    while (text.size() > 1 && height() > rowTitleLinesMax * metrics.lineSpacing()) {
        text.chop(std::max<qsizetype>(2, text.size() / 8));
        text += u'…';
    }
    return text;
}

QString exerciseToolTip(const LabInfo& lab, const QString& prerequisites)
{
    if (!lab.error.isEmpty())
        return lab.error;
    QStringList lines;
    if (!lab.outcomes.isEmpty())
        lines << ExerciseRow::tr("You will learn to:");
    for (const auto& outcome : lab.outcomes)
        lines << QStringLiteral("  •  ") + outcome;
    if (!prerequisites.isEmpty())
        lines << ExerciseRow::tr("Builds on: %1").arg(prerequisites);
    return lines.join(u'\n');
}

} // namespace

ExerciseRow::ExerciseRow(const LabInfo& lab, const QString& prerequisites, QWidget* parent)
    : QAbstractButton(parent)
    , m_lab(lab)
    , m_baseToolTip(exerciseToolTip(lab, prerequisites))
    , m_toolTipTimer(new QTimer(this))
    , m_present(makeIconButton(this, "presentLab", tr("Present “%1”").arg(lab.title), presentShortcutText()))
{
    setObjectName(QStringLiteral("lab:") + lab.id);
    setCursor(Qt::PointingHandCursor);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setTabStop(false);
    m_present->setProperty("kind", "bare");
    m_present->setVisible(lab.error.isEmpty());
    connect(m_present, &QToolButton::clicked, this, &ExerciseRow::presentRequested);
    m_toolTipTimer->setSingleShot(true);
    m_toolTipTimer->setInterval(focusToolTipDelayMs);
    connect(m_toolTipTimer, &QTimer::timeout, this, [this] {
        if (hasFocus())
            QToolTip::showText(mapToGlobal(QPoint(computeGeometry(width()).title.left(), height())), toolTip(), this);
    });
    connect(&Theme::instance(), &Theme::changed, this, &ExerciseRow::applyTheme);
    applyTheme();
    updateToolTipAndAccessibleText();
}

void ExerciseRow::applyTheme()
{
    m_present->setIcon(presentIcon(Theme::instance().colors().muted));
    m_present->setIconSize(QSize(1, 1) * scaledToFont(16));
    m_present->setGeometry(computeGeometry(width()).present);
    updateGeometry();
}

void ExerciseRow::setTabStop(bool isTabStop)
{
    setFocusPolicy(isTabStop ? Qt::StrongFocus : Qt::ClickFocus);
    m_present->setFocusPolicy(focusPolicy());
}

void ExerciseRow::setProgress(const LabProgress& progress, bool isNext)
{
    m_progress = progress;
    m_isNext = isNext;
    updateToolTipAndAccessibleText();
    updateGeometry(); // the status text affects the width of the title
    update();
}

void ExerciseRow::updateToolTipAndAccessibleText()
{
    QStringList parts{m_lab.numberLabel(), m_lab.title};
    if (!m_lab.isExercise())
        parts << subtitleText();
    else if (m_progress.finished) {
        parts << tr("done") << tr("%1 of %2 points").arg(m_progress.displayedScore()).arg(LabInfo::pointsMax);
        if (!m_progress.isPassed(m_lab.passPoints))
            parts << tr("%1 points to pass").arg(m_lab.passPoints);
    } else {
        parts << levelName(m_lab.level) << tr("%n minutes", nullptr, m_lab.minutes);
        if (m_progress.score > 0 || m_progress.hasSavedRun)
            parts << tr("started") << tr("%1 of %2 points").arg(m_progress.displayedScore()).arg(LabInfo::pointsMax);
    }
    if (m_isNext)
        parts << tr("next");
    setAccessibleName(parts.join(QStringLiteral(", ")));
    const auto resumeHint =
        m_progress.hasSavedRun ? tr("Continues where you stopped: %1").arg(m_progress.step) : QString();
    setToolTip(m_baseToolTip.isEmpty() || resumeHint.isEmpty() ? resumeHint + m_baseToolTip
                                                               : resumeHint + QStringLiteral("\n\n") + m_baseToolTip);
    setAccessibleDescription(toolTip());
}

QString ExerciseRow::subtitleText() const
{
    constexpr int charsMax = 160;
    if (m_lab.isClusterOnly)
        return tr("A cluster without steps");
    if (!m_lab.error.isEmpty() && !m_lab.isInCourse()) { // show the details to the lab's author
        const auto firstLine = m_lab.error.section(u'\n', 0, 0).remove(m_lab.folder + u'/');
        return firstLine.size() > charsMax ? firstLine.left(charsMax) + u'…' : firstLine;
    }
    return m_lab.error.isEmpty() ? tr("%1 · %2 min").arg(levelName(m_lab.level)).arg(m_lab.minutes)
                                 : tr("Its file has an error. Open the exercise to see where.");
}

QString ExerciseRow::statusText() const
{
    if (m_progress.finished && !m_progress.isPassed(m_lab.passPoints))
        return tr("%1 of %2 to pass").arg(m_progress.displayedScore()).arg(m_lab.passPoints);
    if (m_progress.finished || m_progress.score > 0)
        return tr("%1 points").arg(m_progress.displayedScore());
    return m_isNext ? tr("next") : QString();
}

ExerciseRow::Geometry ExerciseRow::computeGeometry(int width) const
{
    const int margin = scaledToFont(9), ring = scaledToFont(23), top = scaledToFont(6);
    const int left = margin + ring + scaledToFont(11);
    const QString status = this->statusText();
    const int statusWidth =
        status.isEmpty() ? 0 : QFontMetrics(rowStatusFont()).horizontalAdvance(status) + scaledToFont(10);
    const int button = Theme::target(scaledToFont(32)), right = width - button - margin;
    const int textWidth = std::max(scaledToFont(60), right - left - statusWidth);
    const QFontMetrics titleMetrics(rowTitleFont()), subtitleMetrics(rowSubtitleFont());
    const QString title = elideRowTitle(m_lab.title, titleMetrics, textWidth);
    const int titleHeight = titleMetrics.boundingRect(0, 0, textWidth, 10'000, Qt::TextWordWrap, title).height();
    const int subtitleHeight =
        subtitleMetrics.boundingRect(0, 0, textWidth, 10'000, Qt::TextWordWrap, subtitleText()).height();
    Geometry out;
    out.title = {left, top, textWidth, titleHeight};
    out.subtitle = {left, out.title.bottom() + 1, textWidth, subtitleHeight};
    const int height = std::max(scaledToFont(48), out.subtitle.bottom() + 1 + top);
    const int verticalOffset = (height - (out.subtitle.bottom() + 1 + top)) / 2;
    out.title.translate(0, verticalOffset);
    out.subtitle.translate(0, verticalOffset);
    out.number = {margin, (height - ring) / 2, ring, ring};
    out.status = {right - statusWidth, 0, statusWidth, height};
    out.present = {right + margin / 2, (height - button) / 2, button, button};
    return out;
}

QSize ExerciseRow::sizeHint() const { return {scaledToFont(180), computeGeometry(width()).status.height()}; }

void ExerciseRow::resizeEvent(QResizeEvent* event)
{
    m_present->setGeometry(computeGeometry(width()).present);
    if (event->oldSize().width() != width() || height() != sizeHint().height())
        updateGeometry();
}

void ExerciseRow::paintNumber(QPainter& painter, const QRectF& ring) const
{
    const auto& colors = Theme::instance().colors();
    if (m_progress.finished) { // a check mark, on a filled circle if passed
        const bool isPassed = m_progress.isPassed(m_lab.passPoints);
        painter.setPen(isPassed ? QPen(Qt::NoPen) : QPen(colors.accentText, 1.3));
        painter.setBrush(isPassed ? colors.ok : colors.panel);
        painter.drawEllipse(isPassed ? ring : ring.adjusted(1, 1, -1, -1));
        const qreal inset = ring.width() * 0.24;
        drawSymbol(painter, ring.adjusted(inset, inset, -inset, -inset), Symbol::Check,
            isPassed ? colors.panel : colors.accentText);
        return;
    }
    const bool isHighlighted = m_isNext || m_progress.score > 0;
    painter.setPen(QPen(isHighlighted ? colors.accentText : colors.hairline, m_isNext ? 2 : 1.3));
    painter.setBrush(colors.panel);
    const qreal corner = m_lab.isChallenge ? 45 : 100; // percent: a square with round corners, or a circle
    painter.drawRoundedRect(ring.adjusted(1, 1, -1, -1), corner, corner, Qt::RelativeSize);
    painter.setPen(isHighlighted ? colors.accentText : colors.muted);
    painter.setFont(Theme::font(11.0 / 13, QFont::DemiBold));
    painter.drawText(ring, Qt::AlignCenter, m_lab.numberLabel());
}

void ExerciseRow::paintEvent(QPaintEvent*)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto rects = computeGeometry(width());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal radius = scaledToFont(9);
    if (m_isNext || underMouse()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_isNext ? colors.accentSoft : colors.window);
        painter.drawRoundedRect(rect(), radius, radius);
    }
    if (hasFocus()) {
        painter.setPen(QPen(colors.accent, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), radius, radius);
    }
    paintNumber(painter, rects.number);
    painter.setPen(colors.text);
    painter.setFont(rowTitleFont());
    painter.drawText(rects.title, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap,
        elideRowTitle(m_lab.title, QFontMetrics(rowTitleFont()), rects.title.width()));
    painter.setPen(m_lab.error.isEmpty() ? colors.muted : colors.alert);
    painter.setFont(rowSubtitleFont());
    painter.drawText(rects.subtitle, Qt::AlignLeft | Qt::AlignTop | Qt::TextWordWrap, subtitleText());
    painter.setPen(m_progress.isPassed(m_lab.passPoints) ? theme.readable(colors.ok, colors.panel) : colors.accentText);
    painter.setFont(rowStatusFont());
    painter.drawText(rects.status, Qt::AlignRight | Qt::AlignVCenter, statusText());
}

void ExerciseRow::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        click();
        return;
    case Qt::Key_Up:
    case Qt::Key_Down:
    case Qt::Key_Left:
    case Qt::Key_Right:
        event->ignore(); // CourseList handles the arrow keys
        return;
    default:
        QAbstractButton::keyPressEvent(event);
    }
}

void ExerciseRow::focusInEvent(QFocusEvent* event)
{
    QAbstractButton::focusInEvent(event);
    if (event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason)
        m_toolTipTimer->start();
    Q_EMIT focused(event->reason());
}

bool ExerciseRow::event(QEvent* event)
{
    if (event->type() == QEvent::HoverEnter || event->type() == QEvent::Enter || event->type() == QEvent::Leave)
        update();
    return QAbstractButton::event(event);
}

} // namespace halab::app
