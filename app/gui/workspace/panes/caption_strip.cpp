#include "gui/workspace/panes/caption_strip.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/session/lab_controller.h"

#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// The font scales of a caption. The first one at which the text fits is used.
constexpr std::array captionFontScales{1.15, 1.05, 0.98, 0.92};
/// The strip has room for a caption of this length in the smallest font.
constexpr int captionCharactersMax = 190;
constexpr int captionLinesMin = 2, captionSideMargin = 16, captionVerticalMargin = 4;

} // namespace

CaptionStrip::CaptionStrip(LabController& controller, QWidget* parent)
    : QWidget(parent)
    , m_controller(controller)
    , m_sentence(new QLabel(this))
    , m_continueButton(new QPushButton(tr("Continue"), this))
    , m_skipButton(new QPushButton(tr("Skip the wait"), this))
    , m_presentButton(new QPushButton(tr("Show the present"), this))
{
    setObjectName(QStringLiteral("captionStrip"));
    m_sentence->setObjectName(QStringLiteral("sentence"));
    m_sentence->setWordWrap(true);
    m_continueButton->setObjectName(QStringLiteral("goOn"));
    m_continueButton->setProperty("kind", "primary");
    m_continueButton->setToolTip(tr("Resume the lab (Ctrl+Space)"));
    m_skipButton->setObjectName(QStringLiteral("skipWait"));
    m_skipButton->setToolTip(tr("Lab time runs faster until the step's checks are decided."));
    m_presentButton->setObjectName(QStringLiteral("showPresent"));
    for (auto* child : std::initializer_list<QWidget*>{m_sentence, m_continueButton, m_skipButton, m_presentButton})
        child->hide();
    connect(m_continueButton, &QPushButton::clicked, &controller, [this] { m_controller.setPaused(false); });
    connect(m_presentButton, &QPushButton::clicked, this, &CaptionStrip::presentRequested);
    connect(m_skipButton, &QPushButton::clicked, &controller, &LabController::skipWait);
    connect(&controller, &LabController::snapshotChanged, this, [this](const lab::SnapshotPtr& snapshot) {
        if (std::exchange(m_wasCatchingUp, snapshot->guide.isCatchingUp()))
            m_replayedCaption = snapshot->guide.narrationNumber;
        refresh();
    });
    connect(&controller, &LabController::pauseChanged, this, &CaptionStrip::refresh);
    connect(&controller, &LabController::replayProgress, this, &CaptionStrip::showProgress);
    connect(&controller, &LabController::opened, this, [this] {
        m_replayedCaption = 0;
        refresh();
    });
    connect(&Theme::instance(), &Theme::changed, this, &CaptionStrip::updateLayout);
}

void CaptionStrip::setLive(bool live)
{
    if (std::exchange(m_isLive, live) != live)
        refresh();
}

void CaptionStrip::setBanner(const std::string& banner)
{
    m_banner = banner;
    refresh();
}

QPushButton* CaptionStrip::offeredButton() const
{
    if (m_offer == Offer::Present)
        return m_presentButton;
    return m_offer == Offer::SkipWait ? m_skipButton : m_continueButton;
}

void CaptionStrip::refresh()
{
    const auto snapshot = m_controller.snapshot();
    const auto reason = m_controller.pauseReason();
    if (!m_isLive || !m_controller.isOpen() || (!snapshot && reason.text.empty()))
        return setContent({}, Offer::Nothing);
    if (!snapshot)
        return showProgress(0); // the run has not been restored yet
    if (!m_banner.empty())
        return setContent(m_banner, Offer::Present);
    if (reason.text.empty()) {
        const auto& guide = snapshot->guide;
        const bool isReplayed = guide.isCatchingUp() || guide.narrationNumber == m_replayedCaption;
        return setContent(isReplayed ? std::string() : guide.narration,
            m_controller.canSkipWait() ? Offer::SkipWait : Offer::Nothing);
    }
    if (reason.text == m_text && m_offer == Offer::Continue)
        return;
    setContent(reason.text, Offer::Continue);
    setAccessibleName(
        (reason.byLab ? tr("The exercise pauses here: %1") : tr("The lab is paused: %1")).arg(accessibleName()));
    Q_EMIT pauseAnnounced(accessibleName());
}

/// Shows the progress of restoring or playing a run. The run cannot continue until that is done.
void CaptionStrip::showProgress(double fraction)
{
    const auto text = m_controller.pauseReason().text.empty() ? tr("The lab is playing the exercise: %1 %")
                                                              : tr("Restoring the run: %1 %");
    setContent(text.arg(qRound(fraction * 100)).toStdString(), Offer::Nothing);
}

void CaptionStrip::setContent(const std::string& text, Offer offer)
{
    if (text == m_text && offer == m_offer)
        return;
    m_text = text;
    if (m_offer != offer && offeredButton()->hasFocus())
        Q_EMIT focusedButtonRemoved();
    m_offer = offer;
    m_presentButton->setVisible(offer == Offer::Present);
    m_continueButton->setVisible(offer == Offer::Continue);
    m_skipButton->setVisible(offer == Offer::SkipWait);
    showLabText(m_sentence, text);
    m_sentence->setVisible(!text.empty());
    m_sentence->setAccessibleName(plainLabText(text));
    setAccessibleName(plainLabText(text));
    updateLayout();
}

void CaptionStrip::updateLayout()
{
    auto* button = offeredButton();
    const auto widthBeside = [this](const QPushButton* other) {
        return std::max(1, width() - 3 * captionSideMargin - other->sizeHint().width());
    };
    const QFontMetricsF smallest(Theme::font(captionFontScales.back(), QFont::DemiBold));
    const qreal lines = std::ceil(captionCharactersMax * smallest.averageCharWidth() / widthBeside(m_continueButton));
    constexpr qreal linesMax = 4; // a narrow window needs its height for the picture
    const int reserved = std::max(m_continueButton->sizeHint().height(),
        int(std::max(captionLinesMin * QFontMetricsF(Theme::font(captionFontScales[1])).lineSpacing(),
            std::min(lines, linesMax) * smallest.lineSpacing())) +
            2);
    const int textWidth = m_offer == Offer::Nothing ? width() - 2 * captionSideMargin : widthBeside(button);
    for (const auto scale : captionFontScales) {
        m_sentence->setFont(Theme::font(scale, QFont::DemiBold));
        if (m_sentence->heightForWidth(textWidth) <= reserved)
            break;
    }
    // A longer text than expected must not be cut.
    setFixedHeight(std::max(reserved, m_sentence->heightForWidth(textWidth)) + 2 * captionVerticalMargin);
    m_sentence->setGeometry(captionSideMargin, 0, textWidth, height());
    const QSize size = button->sizeHint();
    button->setGeometry({QPoint(width() - captionSideMargin - size.width(), (height() - size.height()) / 2), size});
    update();
}

void CaptionStrip::resizeEvent(QResizeEvent* /*event*/) { updateLayout(); }

void CaptionStrip::paintEvent(QPaintEvent* /*event*/)
{
    const auto& theme = Theme::instance();
    const auto& colors = theme.colors();
    const auto& tint =
        m_offer == Offer::Continue || m_offer == Offer::Present ? theme.soft(colors.pending) : colors.accentSoft;
    QPainter(this).fillRect(rect(), m_text.empty() ? colors.canvas : tint);
}

} // namespace halab::app
