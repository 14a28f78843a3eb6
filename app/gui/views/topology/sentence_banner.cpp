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

constexpr int shadow = 5; ///< In pixels, inside the widget's bounds.
constexpr int aboveBanner = 10; ///< Pixels from the top of the topology view.
/// Tried in order until the banner fits a short view or a long text.
constexpr std::array letterSizes{1.0, 0.92, 0.85, 0.78, 0.72};
constexpr qreal sentenceSize = 1.38, moreSize = 1.08;
/// Maximum banner height as a fraction of the topology view's height.
constexpr qreal highestShare = 0.24;

bool speaksOf(const std::string& sentence, const lab::NodeView& node)
{
    return QString::fromStdString(sentence).contains(QString::fromStdString(node.name), Qt::CaseInsensitive);
}

/// Returns a fingerprint of the facts that `sentence` may depend on: the step, the node states, the notification counts
/// of the receivers it mentions, and the cut links.
std::string situationOf(const lab::Snapshot& snapshot, const std::string& sentence)
{
    std::string out = std::to_string(snapshot.guide.currentStep);
    for (const auto& node : snapshot.nodes) {
        const bool isThere = node.state == lab::NodeState::Starting || node.state == lab::NodeState::Settling ||
            node.state == lab::NodeState::Running;
        out += isThere ? '+' : node.state == lab::NodeState::Paused ? '=' : '-';
        if (node.kind == lab::NodeKind::Receiver && speaksOf(sentence, node))
            out += std::to_string(node.notificationsSent);
    }
    for (const auto& link : snapshot.links)
        out += link.cut ? 'x' : '.';
    return out;
}

bool isWaiting(const lab::NodeView& node) { return node.waitFraction >= 0; }

/// Returns the offset just past the first sentence, ignoring punctuation inside emphasis or code markup.
std::size_t firstSentence(const std::string& text)
{
    int marks = 0;
    for (std::size_t i = 0; i + 1 < text.size(); ++i) {
        marks += text[i] == '*' || text[i] == '`';
        if (marks % 2 == 0 && text[i + 1] == ' ' && std::string_view(".?!").find(text[i]) != std::string_view::npos)
            return i + 1;
    }
    return text.size();
}

} // namespace

SentenceBanner::SentenceBanner(LabController& controller, QStackedWidget& canvas, TopologyView& picture)
    : QFrame(canvas.parentWidget())
    , m_controller(controller)
    , m_canvas(canvas)
    , m_picture(picture)
    , m_sentence(new QLabel(this))
    , m_more(new QLabel(this))
    , m_goOn(new QPushButton(tr("Continue"), this))
{
    setObjectName(QStringLiteral("sentenceBanner"));
    m_sentence->setObjectName(QStringLiteral("sentence"));
    m_more->setObjectName(QStringLiteral("sentenceMore"));
    for (auto* label : {m_sentence, m_more})
        label->setWordWrap(true);
    m_goOn->setObjectName(QStringLiteral("goOn"));
    m_goOn->setProperty("kind", "banner");
    m_goOn->setToolTip(tr("Resume the lab (Ctrl+Space)"));
    connect(m_goOn, &QPushButton::clicked, &controller, [this] { m_controller.setPaused(false); });
    connect(
        &controller, &LabController::snapshotChanged, this, [this](const auto& snapshot) { showSnapshot(*snapshot); });
    connect(&controller, &LabController::pauseChanged, this, &SentenceBanner::tell);
    connect(&controller, &LabController::repeating, this, &SentenceBanner::tellProgress);
    connect(&controller, &LabController::opened, this, &SentenceBanner::tell);
    connect(&canvas, &QStackedWidget::currentChanged, this, &SentenceBanner::arrange);
    connect(&Theme::instance(), &Theme::changed, this, &SentenceBanner::arrange);
    canvas.installEventFilter(this);
    connect(&picture, &TopologyView::laidOut, this, &SentenceBanner::arrange);
    hide();
}

void SentenceBanner::setLive(bool live)
{
    if (std::exchange(m_isLive, live) != live)
        tell();
}

QString SentenceBanner::sentence() const { return isHidden() ? QString() : accessibleName(); }

/// Keeps the narration visible until it is replaced, expires or no longer matches the lab's state.
void SentenceBanner::showSnapshot(const lab::Snapshot& snapshot)
{
    /// In lab time, because at ×20 speed a lot can happen in one real second.
    constexpr Duration settles = std::chrono::milliseconds{1500};
    constexpr int staysMs = 40'000;
    if (std::exchange(m_isResuming, snapshot.guide.isCatchingUp()) &&
        !m_isResuming) { // the narration refers to the replayed part
        m_narration = snapshot.guide.narration;
        m_narrationNumber = snapshot.guide.narrationNumber;
        m_isOver = true;
        return tell();
    }
    if (std::exchange(m_narrationNumber, snapshot.guide.narrationNumber) != snapshot.guide.narrationNumber ||
        m_narration != snapshot.guide.narration) { // a new run restarts the numbering
        m_narration = snapshot.guide.narration;
        m_told.start();
        m_toldAt = snapshot.now;
        m_situation.clear();
        m_isOver = false;
        return tell();
    }
    const bool isHeld = m_controller.isPaused() && !m_controller.waitsBeforeStep();
    if (m_narration.empty() || m_isOver || isHeld || snapshot.now - m_toldAt < settles)
        return;
    const auto situation = situationOf(snapshot, m_narration);
    if (m_situation.empty()) {
        m_situation = situation;
        m_waiting.clear();
        for (const auto& node : snapshot.nodes)
            if (isWaiting(node) && speaksOf(m_narration, node))
                m_waiting.push_back(node.name);
    }
    const auto hasWaited = [&](const lab::NodeView& node) {
        return !isWaiting(node) && std::ranges::find(m_waiting, node.name) != m_waiting.end();
    };
    m_isOver = situation != m_situation || std::ranges::any_of(snapshot.nodes, hasWaited) || m_told.elapsed() > staysMs;
    if (m_isOver)
        tell();
}

void SentenceBanner::tell()
{
    const auto reason = m_controller.pauseReason();
    if (!m_isLive || !m_controller.isOpen())
        return say({}, false);
    if (reason.text.empty())
        return say(m_isOver ? std::string() : m_narration, false);
    if (!m_controller.snapshot())
        return tellProgress(0); // the run has not been restored yet
    say(reason.text, true);
    setAccessibleName(
        (reason.byLab ? tr("The exercise pauses here: %1") : tr("The lab is paused: %1")).arg(accessibleName()));
    Q_EMIT said(accessibleName());
}

/// Omits the Continue button, because the run cannot continue until it is restored.
void SentenceBanner::tellProgress(double done)
{
    const auto text = m_controller.pauseReason().text.empty() ? tr("The lab is playing the exercise: %1 %")
                                                              : tr("Restoring the run: %1 %");
    say(text.arg(qRound(done * 100)).toStdString(), false);
}

void SentenceBanner::say(const std::string& text, bool canGoOn)
{
    if (text.empty() || !canGoOn) {
        if (m_goOn->hasFocus())
            m_canvas.currentWidget()->setFocus(Qt::OtherFocusReason);
    }
    m_goOn->setVisible(canGoOn);
    const auto end = firstSentence(text);
    auto first = text.substr(0, end);
    if (first.ends_with('.') && !first.ends_with(".."))
        first.pop_back(); // headlines have no full stop
    const auto rest = end < text.size() ? text.substr(end + 1) : std::string();
    for (const auto& [label, words] : {std::pair(m_sentence, first), std::pair(m_more, rest)}) {
        showLabText(label, words);
        label->setAccessibleName(plainLabText(words));
    }
    m_more->setVisible(end < text.size());
    setAccessibleName(plainLabText(text));
    setVisible(!text.empty());
    arrange();
}

void SentenceBanner::dress(qreal letters)
{
    m_letters = letters;
    m_sentence->setFont(Theme::font(sentenceSize * letters, QFont::DemiBold));
    m_more->setFont(Theme::font(moreSize * letters));
}

int SentenceBanner::pad() const { return qRound(Theme::letter() * m_letters); }

/// Returns the height of two typical sentences. It doesn't depend on the current text, so the diagram doesn't move when
/// that changes.
int SentenceBanner::usualHeight(int width) const
{
    constexpr int letters = 58;
    int high = 2 * pad();
    for (const auto* label : {m_sentence, m_more}) {
        const QFontMetricsF metrics(label->font());
        high += int(std::ceil(letters * metrics.averageCharWidth() / std::max(1, width)) * metrics.lineSpacing());
    }
    return high;
}

int SentenceBanner::heightOfWords(int width) const
{
    return m_sentence->heightForWidth(width) + (m_more->isHidden() ? 0 : m_more->heightForWidth(width));
}

int SentenceBanner::widthOfWords() const
{
    const auto wideOf = [](const QLabel* label) {
        return label->isHidden() ? 0 : QFontMetrics(label->font()).horizontalAdvance(label->accessibleName());
    };
    constexpr int emphasis = 12; // bold words are wider
    return std::max(wideOf(m_sentence), wideOf(m_more)) + emphasis;
}

void SentenceBanner::arrange()
{
    constexpr int widestLetters = 66;
    const QRect over = m_canvas.geometry();
    const bool isOverPicture = m_canvas.currentWidget() == &m_picture; // the diagram must not move when a panel opens
    const int room = std::min((isOverPicture ? m_picture.widthBesidePanel() : over.width()) - 4 * aboveBanner,
        widestLetters * Theme::letter());
    int usual = 0;
    for (const auto letters : letterSizes) {
        dress(letters);
        usual = usualHeight(room - 2 * pad());
        if (usual <= over.height() * highestShare)
            break;
    }
    const int top = m_controller.isOpen() ? usual + aboveBanner + shadow : 0;
    m_picture.setTopRoom(top);
    const bool isTable = qobject_cast<NodeTable*>(m_canvas.currentWidget()) != nullptr;
    m_canvas.setContentsMargins(0, isTable && !isHidden() ? top + shadow : 0, 0, 0);
    if (isHidden())
        return;
    const int button = m_goOn->isHidden() ? 0 : m_goOn->sizeHint().width() + pad();
    const int most = room - 2 * pad() - button;
    for (const auto letters : letterSizes) {
        if (letters < m_letters)
            dress(letters);
        if (heightOfWords(std::min(most, widthOfWords())) + 2 * pad() <= usual)
            break;
    }
    const int words = std::min(most, widthOfWords()), inside = heightOfWords(words);
    const int high = std::max(inside, m_goOn->isHidden() ? 0 : m_goOn->sizeHint().height()) + 2 * pad() * 3 / 4;
    const int wide = words + button + 2 * pad();
    const int middle = over.left() + (isOverPicture ? m_picture.usedWidth() : over.width()) / 2;
    setGeometry(middle - wide / 2 - shadow, over.top() + aboveBanner - shadow, wide + 2 * shadow, high + 2 * shadow);
    const int x = shadow + pad(), y = shadow + (high - inside) / 2, first = m_sentence->heightForWidth(words);
    m_sentence->setGeometry(x, y, words, first);
    m_more->setGeometry(x, y + first, words, inside - first);
    m_goOn->setGeometry(
        QRect(QPoint(x + words + pad(), shadow + (high - m_goOn->sizeHint().height()) / 2), m_goOn->sizeHint()));
    raise();
}

bool SentenceBanner::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Resize || event->type() == QEvent::Move)
        arrange();
    return QFrame::eventFilter(watched, event);
}

void SentenceBanner::paintEvent(QPaintEvent* /*event*/)
{
    constexpr qreal radius = 9;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor(0, 0, 0, 12));
    const QRectF box = QRectF(rect()).adjusted(shadow, shadow - 1, -shadow, -shadow - 1);
    for (int i = 1; i <= shadow; ++i)
        painter.drawRoundedRect(box.adjusted(-i, 1 - i, i, 1 + i), radius + i, radius + i);
    const auto& theme = Theme::instance();
    painter.setPen(theme.isDark() ? QPen(theme.colors().accent, 1) : QPen(Qt::NoPen));
    painter.setBrush(theme.colors().banner);
    painter.drawRoundedRect(box, radius, radius);
}

} // namespace halab::app
