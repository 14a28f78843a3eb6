#include "gui/views/topology/sentence_banner.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/markup.h"
#include "gui/session/lab_controller.h"
#include "gui/views/topology/node_table.h"
#include "gui/views/topology/topology_view.h"

#include <QEvent>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace halab::app {

namespace {

/// Width of the banner's shadow in pixels. The shadow lies inside the widget's bounds.
constexpr int bannerShadowWidth = 5;
constexpr int bannerTopMargin = 6; ///< Pixels from the top of the topology view.
/// Scale factors for the banner's font. They are tried in order until the banner fits, so a long text or a short view
/// gets a smaller font.
constexpr std::array bannerFontScales{1.0, 0.92, 0.85, 0.78, 0.72};
constexpr qreal headlineFontScale = 1.22, detailsFontScale = 1.04;
/// Maximum banner height as a fraction of the topology view's height.
constexpr qreal bannerHeightFractionMax = 0.24;

bool mentionsNode(const std::string& sentence, const lab::NodeView& node)
{
    return QString::fromStdString(sentence).contains(QString::fromStdString(node.name), Qt::CaseInsensitive);
}

/// Returns a fingerprint of the lab state, used to detect that `sentence` is outdated. It covers the step, the node
/// states and the cut links. It also covers the notification count of each receiver named in `sentence`.
std::string situationKeyOf(const lab::Snapshot& snapshot, const std::string& sentence)
{
    std::string out = std::to_string(snapshot.guide.currentStep);
    for (const auto& node : snapshot.nodes) {
        const bool isUp = node.state == lab::NodeState::Starting || node.state == lab::NodeState::Settling ||
            node.state == lab::NodeState::Running;
        out += isUp ? '+' : node.state == lab::NodeState::Paused ? '=' : '-';
        if (node.kind == lab::NodeKind::Receiver && mentionsNode(sentence, node))
            out += std::to_string(node.notificationsSent);
    }
    for (const auto& link : snapshot.links)
        out += link.cut ? 'x' : '.';
    return out;
}

bool isWaiting(const lab::NodeView& node) { return node.waitFraction >= 0; }

/// Returns the offset just past the first sentence, ignoring punctuation inside emphasis or code markup.
std::size_t firstSentenceEnd(const std::string& text)
{
    int markupCount = 0;
    for (std::size_t i = 0; i + 1 < text.size(); ++i) {
        markupCount += text[i] == '*' || text[i] == '`';
        if (markupCount % 2 == 0 && text[i + 1] == ' ' &&
            std::string_view(".?!").find(text[i]) != std::string_view::npos)
            return i + 1;
    }
    return text.size();
}

} // namespace

SentenceBanner::SentenceBanner(LabController& controller, QStackedWidget& canvas, TopologyView& topologyView)
    : QFrame(canvas.parentWidget())
    , m_controller(controller)
    , m_canvas(canvas)
    , m_topologyView(topologyView)
    , m_sentence(new QLabel(this))
    , m_details(new QLabel(this))
    , m_continueButton(new QPushButton(tr("Continue"), this))
{
    setObjectName(QStringLiteral("sentenceBanner"));
    m_sentence->setObjectName(QStringLiteral("sentence"));
    m_details->setObjectName(QStringLiteral("sentenceMore"));
    for (auto* label : {m_sentence, m_details})
        label->setWordWrap(true);
    m_continueButton->setObjectName(QStringLiteral("goOn"));
    m_continueButton->setProperty("kind", "banner");
    m_continueButton->setToolTip(tr("Resume the lab (Ctrl+Space)"));
    connect(m_continueButton, &QPushButton::clicked, &controller, [this] { m_controller.setPaused(false); });
    connect(
        &controller, &LabController::snapshotChanged, this, [this](const auto& snapshot) { showSnapshot(*snapshot); });
    connect(&controller, &LabController::pauseChanged, this, &SentenceBanner::updateText);
    connect(&controller, &LabController::replayProgress, this, &SentenceBanner::showProgress);
    connect(&controller, &LabController::opened, this, &SentenceBanner::updateText);
    connect(&canvas, &QStackedWidget::currentChanged, this, &SentenceBanner::updateLayout);
    connect(&Theme::instance(), &Theme::changed, this, &SentenceBanner::updateLayout);
    canvas.installEventFilter(this);
    connect(&topologyView, &TopologyView::laidOut, this, &SentenceBanner::updateLayout);
    hide();
}

void SentenceBanner::setLive(bool live)
{
    if (std::exchange(m_isLive, live) != live)
        updateText();
}

QString SentenceBanner::sentence() const { return isHidden() ? QString() : accessibleName(); }

/// Keeps the narration visible until it is replaced, expires or no longer matches the lab's state.
void SentenceBanner::showSnapshot(const lab::Snapshot& snapshot)
{
    /// How long to wait after a new narration text before taking a baseline of the lab's state. The text is outdated
    /// once the state differs from that baseline. Measured in lab time, because at ×20 speed a lot can happen in one
    /// real second.
    constexpr Duration settleTime = std::chrono::milliseconds{1500};
    constexpr int displayTimeMaxMs = 40'000;
    if (std::exchange(m_isResuming, snapshot.guide.isCatchingUp()) &&
        !m_isResuming) { // the narration refers to the replayed part
        m_narration = snapshot.guide.narration;
        m_narrationNumber = snapshot.guide.narrationNumber;
        m_isNarrationStale = true;
        return updateText();
    }
    if (std::exchange(m_narrationNumber, snapshot.guide.narrationNumber) != snapshot.guide.narrationNumber ||
        m_narration != snapshot.guide.narration) { // a new run restarts the numbering
        m_narration = snapshot.guide.narration;
        m_narrationAge.start();
        m_narrationLabTime = snapshot.now;
        m_situationKey.clear();
        m_isNarrationStale = false;
        return updateText();
    }
    const bool isPaused = m_controller.isPaused() && !m_controller.waitsBeforeStep();
    if (m_narration.empty() || m_isNarrationStale || isPaused || snapshot.now - m_narrationLabTime < settleTime)
        return;
    const auto situation = situationKeyOf(snapshot, m_narration);
    if (m_situationKey.empty()) {
        m_situationKey = situation;
        m_waitingNodes.clear();
        for (const auto& node : snapshot.nodes)
            if (isWaiting(node) && mentionsNode(m_narration, node))
                m_waitingNodes.push_back(node.name);
    }
    const auto hasFinishedWaiting = [&](const lab::NodeView& node) {
        return !isWaiting(node) && std::ranges::find(m_waitingNodes, node.name) != m_waitingNodes.end();
    };
    m_isNarrationStale = situation != m_situationKey || std::ranges::any_of(snapshot.nodes, hasFinishedWaiting) ||
        m_narrationAge.elapsed() > displayTimeMaxMs;
    if (m_isNarrationStale)
        updateText();
}

void SentenceBanner::updateText()
{
    const auto reason = m_controller.pauseReason();
    if (!m_isLive || !m_controller.isOpen())
        return showText({}, false);
    if (reason.text.empty())
        return showText(m_isNarrationStale ? std::string() : m_narration, false);
    if (!m_controller.snapshot())
        return showProgress(0); // the run has not been restored yet
    showText(reason.text, true);
    setAccessibleName(
        (reason.byLab ? tr("The exercise pauses here: %1") : tr("The lab is paused: %1")).arg(accessibleName()));
    Q_EMIT pauseAnnounced(accessibleName());
}

/// Shows the progress of restoring or playing a run, as a percentage. Omits the Continue button, because the run cannot
/// continue until that is done.
void SentenceBanner::showProgress(double fraction)
{
    const auto text = m_controller.pauseReason().text.empty() ? tr("The lab is playing the exercise: %1 %")
                                                              : tr("Restoring the run: %1 %");
    showText(text.arg(qRound(fraction * 100)).toStdString(), false);
}

void SentenceBanner::showText(const std::string& text, bool canContinue)
{
    if (text.empty() || !canContinue) {
        if (m_continueButton->hasFocus())
            m_canvas.currentWidget()->setFocus(Qt::OtherFocusReason);
    }
    m_continueButton->setVisible(canContinue);
    const auto end = firstSentenceEnd(text);
    auto first = text.substr(0, end);
    if (first.ends_with('.') && !first.ends_with(".."))
        first.pop_back(); // headlines have no full stop
    const auto rest = end < text.size() ? text.substr(end + 1) : std::string();
    for (const auto& [label, part] : {std::pair(m_sentence, first), std::pair(m_details, rest)}) {
        showLabText(label, part);
        label->setAccessibleName(plainLabText(part));
    }
    m_details->setVisible(end < text.size());
    setAccessibleName(plainLabText(text));
    setVisible(!text.empty());
    updateLayout();
}

void SentenceBanner::setFontScale(qreal fontScale)
{
    m_fontScale = fontScale;
    m_sentence->setFont(Theme::font(headlineFontScale * fontScale, QFont::DemiBold));
    m_details->setFont(Theme::font(detailsFontScale * fontScale));
}

int SentenceBanner::padding() const { return qRound(0.75 * Theme::letter() * m_fontScale); }

/// Returns the height to reserve for the banner, which is enough for two typical sentences. The height does not depend
/// on the current text, so the diagram does not move when the text changes.
int SentenceBanner::reservedHeight(int width) const
{
    constexpr int charactersPerSentence = 58;
    int totalHeight = 2 * padding();
    for (const auto* label : {m_sentence, m_details}) {
        const QFontMetricsF metrics(label->font());
        totalHeight += int(
            std::ceil(charactersPerSentence * metrics.averageCharWidth() / std::max(1, width)) * metrics.lineSpacing());
    }
    return totalHeight;
}

int SentenceBanner::textHeight(int width) const
{
    return m_sentence->heightForWidth(width) + (m_details->isHidden() ? 0 : m_details->heightForWidth(width));
}

int SentenceBanner::textWidth() const
{
    const auto labelWidth = [](const QLabel* label) {
        return label->isHidden() ? 0 : QFontMetrics(label->font()).horizontalAdvance(label->accessibleName());
    };
    constexpr int boldAllowance = 12; // bold words are wider
    return std::max(labelWidth(m_sentence), labelWidth(m_details)) + boldAllowance;
}

void SentenceBanner::updateLayout()
{
    constexpr int widthMaxInFontHeights = 76;
    const QRect canvasRect = m_canvas.geometry();
    const int availableWidth =
        std::min(canvasRect.width() - 4 * bannerTopMargin, widthMaxInFontHeights * Theme::letter());
    int reserved = 0;
    for (const auto fontScale : bannerFontScales) {
        setFontScale(fontScale);
        reserved = reservedHeight(availableWidth - 2 * padding());
        if (reserved <= canvasRect.height() * bannerHeightFractionMax)
            break;
    }
    const int top = m_controller.isOpen() ? reserved + bannerTopMargin : 0;
    m_topologyView.setTopMargin(top);
    const bool isTable = qobject_cast<NodeTable*>(m_canvas.currentWidget()) != nullptr;
    m_canvas.setContentsMargins(0, isTable && !isHidden() ? top + bannerShadowWidth : 0, 0, 0);
    if (isHidden())
        return;
    const int buttonWidth = m_continueButton->isHidden() ? 0 : m_continueButton->sizeHint().width() + padding();
    const int textWidthMax = availableWidth - 2 * padding() - buttonWidth;
    for (const auto fontScale : bannerFontScales) {
        if (fontScale < m_fontScale)
            setFontScale(fontScale);
        if (textHeight(std::min(textWidthMax, textWidth())) + 2 * padding() <= reserved)
            break;
    }
    const int labelsWidth = std::min(textWidthMax, textWidth()), labelsHeight = textHeight(labelsWidth);
    const int totalHeight =
        std::max(labelsHeight, m_continueButton->isHidden() ? 0 : m_continueButton->sizeHint().height()) +
        2 * padding() * 3 / 4;
    const int totalWidth = labelsWidth + buttonWidth + 2 * padding();
    const int middle = canvasRect.left() + canvasRect.width() / 2;
    setGeometry(middle - totalWidth / 2 - bannerShadowWidth, canvasRect.top() + bannerTopMargin - bannerShadowWidth,
        totalWidth + 2 * bannerShadowWidth, totalHeight + 2 * bannerShadowWidth);
    const int x = bannerShadowWidth + padding(), y = bannerShadowWidth + (totalHeight - labelsHeight) / 2,
              headlineHeight = m_sentence->heightForWidth(labelsWidth);
    m_sentence->setGeometry(x, y, labelsWidth, headlineHeight);
    m_details->setGeometry(x, y + headlineHeight, labelsWidth, labelsHeight - headlineHeight);
    m_continueButton->setGeometry(
        QRect(QPoint(x + labelsWidth + padding(),
                  bannerShadowWidth + (totalHeight - m_continueButton->sizeHint().height()) / 2),
            m_continueButton->sizeHint()));
    raise();
}

bool SentenceBanner::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Move)
        updateLayout();
    return QFrame::eventFilter(watched, event);
}

void SentenceBanner::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal radius = 9;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor(0, 0, 0, 12));
    const QRectF box =
        QRectF(rect()).adjusted(bannerShadowWidth, bannerShadowWidth - 1, -bannerShadowWidth, -bannerShadowWidth - 1);
    for (int i = 1; i <= bannerShadowWidth; ++i)
        painter.drawRoundedRect(box.adjusted(-i, 1 - i, i, 1 + i), radius + i, radius + i);
    const auto& theme = Theme::instance();
    painter.setPen(theme.isDark() ? QPen(theme.colors().accent, 1) : QPen(Qt::NoPen));
    painter.setBrush(theme.colors().banner);
    painter.drawRoundedRect(box, radius, radius);
}

} // namespace halab::app
