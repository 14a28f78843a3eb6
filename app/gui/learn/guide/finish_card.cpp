#include "gui/learn/guide/finish_card.h"

#include "common/guide/step_results.h"
#include "common/progress/found_ways.h"
#include "gui/kit/platform/browser_texts.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/text/glossary_links.h"
#include "gui/kit/widgets/text/markup.h"
#include "gui/kit/widgets/text/term_label.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/learn/guide/incident_debrief_view.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/wrapping_button.h"

#include <QApplication>
#include <QCursor>
#include <QLabel>
#include <QMouseEvent>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

/// Returns the questions that the student answered and whose outcome has since been measured.
std::vector<lab::GuideQuestionView> resolvedPredictions(const lab::GuideView& guide)
{
    const auto isResolved = [](const lab::GuideQuestionView& question) {
        return !question.answer.empty() && !question.actualAnswer.empty();
    };
    std::vector<lab::GuideQuestionView> out;
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            if (!step.solved && !guide.incident)
                std::ranges::copy_if(check.questions, std::back_inserter(out), isResolved);
    return out;
}

/// Creates an empty, hidden container with a vertical layout.
QWidget* makeHiddenSection(const QString& name, QWidget* parent)
{
    auto* section = new QWidget(parent);
    section->setObjectName(name);
    auto* column = new QVBoxLayout(section);
    column->setContentsMargins(0, 8, 0, 0);
    column->setSpacing(6);
    section->hide();
    return section;
}

/// Hides a section and replaces its contents with a heading.
void resetSection(QWidget* section, const QString& title)
{
    qDeleteAll(section->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
    section->hide(); // children added to a visible widget would only appear later
    auto* heading = makeLineLabel(title, "section", section);
    section->layout()->addWidget(heading);
}

} // namespace

FinishCard::FinishCard(QWidget* parent)
    : QFrame(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(2, 6, 2, 6);
    column->setSpacing(7);
    m_heading = new WrapLabel(this);
    m_heading->setObjectName(QStringLiteral("finishHeading"));
    m_heading->setFont(Theme::font(1.5, QFont::DemiBold));
    m_text = new TermLabel(this);
    m_text->setFont(Theme::font(1.1));
    m_score = new WrapLabel(this);
    m_score->setObjectName(QStringLiteral("finishScore"));
    m_score->setFont(Theme::font(1.15, QFont::DemiBold));
    m_score->setContentsMargins(0, 6, 0, 0);
    m_lostPointsLabel = makePlainLabel({}, "muted", this);
    m_lostPointsLabel->setObjectName(QStringLiteral("losses"));
    m_nextTitle = makePlainLabel({}, "", this);
    m_nextButton = makePushButton(this, "finishNext", tr("Next exercise"));
    m_homeButton = makePushButton(this, "finishHome", tr("All exercises"));
    auto* resetButton = makePushButton(this, "finishAgain", tr("Start over"));
    auto* report = makePushButton(this, "finishReport", tr("Report…"));
    report->setToolTip(tr("Save a report of this run as PDF or HTML"));
    auto* recording = makePushButton(this, "finishRecording", tr("Save the recording…"));
    recording->setToolTip(tr("Save the whole run as one small file that you can open on any machine"));
    m_exportButton = makePushButton(this, "finishExport", tr("Export for real servers"));
    connect(m_exportButton, &QPushButton::clicked, this, &FinishCard::exportRequested);
    m_goalButton = makePushButton(this, "finishGoal", tr("Reach a goal alone (optional)"));
    m_deeperButton = makePushButton(this, "finishDeeper", tr("Go deeper (optional)"));
    m_deeperButton->setToolTip(tr("Open the long version of this lab, which has more experiments and questions"));
    m_cardsButton = makePushButton(this, "finishCards", tr("All my cards"));
    connect(m_goalButton, &QPushButton::clicked, this, [this] { Q_EMIT partRequested(lab::LabPart::Goal); });
    connect(m_deeperButton, &QPushButton::clicked, this, [this] { Q_EMIT partRequested(lab::LabPart::Long); });
    connect(m_cardsButton, &QPushButton::clicked, this, &FinishCard::cardsRequested);
    connect(report, &QPushButton::clicked, this, &FinishCard::reportRequested);
    connect(recording, &QPushButton::clicked, this, &FinishCard::saveRecordingRequested);
    connect(m_nextButton, &QPushButton::clicked, this, &FinishCard::nextExerciseRequested);
    connect(m_homeButton, &QPushButton::clicked, this, &FinishCard::homeRequested);
    connect(resetButton, &QPushButton::clicked, this, &FinishCard::resetRequested);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_heading, m_text, m_score, m_lostPointsLabel, m_nextTitle})
        column->addWidget(widget);
    auto* buttons = new QWidget(this);
    auto* buttonColumn = new QVBoxLayout(buttons);
    buttonColumn->setContentsMargins(0, 0, 0, 0);
    buttonColumn->addWidget(m_nextButton);
    m_nextButton->installEventFilter(this);
    for (auto* button : {m_goalButton, m_deeperButton}) {
        button->installEventFilter(this);
        buttonColumn->addWidget(button);
    }
    auto* otherButtons = new QWidget(buttons);
    auto* flow = new FlowLayout(otherButtons, 8, 0);
    for (auto* button : {m_homeButton, m_cardsButton, resetButton, m_exportButton, report, recording}) {
        button->setProperty("kind", "link");
        button->installEventFilter(this);
        flow->addWidget(button);
    }
    buttonColumn->addWidget(otherButtons);
    column->addWidget(buttons);
    buttons->setVisible(!isEmbedded()); // they lead to other pages
    m_predictionsSection = makeHiddenSection(QStringLiteral("predictions"), this);
    m_forksSection = makeHiddenSection(QStringLiteral("forks"), this);
    column->addWidget(m_predictionsSection);
    column->addWidget(m_forksSection);
    setNextExercise({});
    hide();
}

void FinishCard::setNextExercise(const QString& title)
{
    m_nextButton->setVisible(!title.isEmpty());
    m_nextTitle->setVisible(!title.isEmpty() && !isEmbedded());
    m_nextTitle->setText(tr("Next: %1").arg(sanitizeLine(title)));
    updateMainButton();
}

QWidget* FinishCard::firstControl() const { return m_nextButton->isHidden() ? m_homeButton : m_nextButton; }

void FinishCard::show(const lab::GuideView& guide)
{
    if (!guide.finished)
        return;
    m_score->setText(describeScore(guide));
    const auto* challenge = guide.goalMoves();
    const bool isWon = challenge && guide.steps.size() == 1 && guide.verdict == lab::ExerciseVerdict::Pass;
    showDebrief(guide);
    m_heading->setText(isWon ? tr("★ Challenge won!") : tr("What to remember"));
    m_heading->setVisible(isWon || (!guide.finishText.empty() && !guide.incident));
    setLook(m_heading, "role", isWon ? QStringLiteral("ok") : QString());
    setLook(m_score, "role", guide.verdict == lab::ExerciseVerdict::Pass ? QStringLiteral("ok") : QString());
    QStringList paragraphs{adaptTextForPlatform(QString::fromStdString(guide.incident ? "" : guide.finishText))};
    if (const int found = isWon ? countFoundWays(guide) : 0; found > 1)
        paragraphs << tr("With your earlier wins, you have found %1 of %2.").arg(found).arg(challenge->wayCount);
    if (!m_trackEnding.isEmpty())
        paragraphs << m_trackEnding;
    const auto text = paragraphs.join(QStringLiteral("\n\n")).toStdString();
    m_text->showText(text, findGlossaryTerms(labTextAsHtml(text)) - m_explainedTerms);
    m_exportButton->setVisible(guide.offersExport);
    m_goalButton->setVisible(guide.otherParts.contains(lab::LabPart::Goal));
    m_deeperButton->setVisible(guide.otherParts.contains(lab::LabPart::Long));
    m_cardsButton->setVisible(!guide.card.runs.empty());
    showLostPoints(guide);
    showPredictions(guide);
    showForks(guide.incident ? std::vector<lab::ForkView>() : guide.forks);
}

/// Shows the debrief of an incident, or removes it. Its own button for the next incident is the main one.
void FinishCard::showDebrief(const lab::GuideView& guide)
{
    const auto key = guide.incident ? guide.finishText : std::string();
    if (std::exchange(m_debriefKey, key) != key) {
        delete std::exchange(
            m_debrief, guide.incident ? new IncidentDebriefView(*guide.incident->report, this) : nullptr);
        if (m_debrief != nullptr)
            static_cast<QVBoxLayout*>(layout())->insertWidget(0, m_debrief);
    }
    updateMainButton();
}

void FinishCard::updateMainButton()
{
    const auto lookOf = [this](bool isMain) {
        return isMain && m_debrief == nullptr ? QStringLiteral("primary") : QStringLiteral("link");
    };
    setLook(m_nextButton, "kind", lookOf(true));
    setLook(m_homeButton, "kind", lookOf(m_nextButton->isHidden()));
}

void FinishCard::showEvent(QShowEvent* event)
{
    QFrame::showEvent(event);
    m_sinceShown.start();
    m_cursorPosWhenShown = QCursor::pos();
}

/// Ignores accidental clicks on the card's buttons during its first 800 ms, unless the pointer has moved. The card may
/// appear under the pointer just as the student clicks an answer a second time.
bool FinishCard::eventFilter(QObject* watched, QEvent* event)
{
    constexpr qint64 ignoreClicksMs = 800;
    const bool isPress = event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick;
    if (!isPress || !m_sinceShown.isValid() || m_sinceShown.elapsed() > ignoreClicksMs)
        return QFrame::eventFilter(watched, event);
    const auto movement = static_cast<QMouseEvent*>(event)->globalPosition().toPoint() - m_cursorPosWhenShown;
    return movement.manhattanLength() < QApplication::startDragDistance();
}

void FinishCard::showPredictions(const lab::GuideView& guide)
{
    const auto questions = resolvedPredictions(guide);
    QString key;
    for (const auto& question : questions)
        key += QString::fromStdString(question.id + '|' + question.answer + '|' + question.actualAnswer + '\n');
    if (std::exchange(m_predictionsKey, key) == key)
        return;
    resetSection(m_predictionsSection, tr("YOUR PREDICTIONS"));
    auto* view = new PredictionView(questions, false, m_predictionsSection);
    connect(view, &PredictionView::showEventRequested, this, &FinishCard::showEventRequested);
    m_predictionsSection->layout()->addWidget(view);
    m_predictionsSection->setVisible(!questions.empty());
}

/// Shows a button for each "what if" variant of the exercise, with its description below.
void FinishCard::showForks(const std::vector<lab::ForkView>& forks)
{
    std::vector<std::string> titles;
    titles.reserve(forks.size());
    for (const auto& fork : forks)
        titles.push_back(fork.title);
    if (titles == m_forkTitles)
        return;
    m_forkTitles = titles;
    resetSection(m_forksSection, tr("WHAT IF"));
    for (int i = 0; i < int(forks.size()); ++i) {
        const auto& fork = forks[std::size_t(i)];
        auto* button = new WrappingButton(sanitizeLine(fork.title), m_forksSection);
        button->setObjectName(QStringLiteral("fork:%1").arg(i));
        button->setToolTip(tr("Play this step again with this change. Your result stays."));
        button->installEventFilter(this);
        connect(button, &QPushButton::clicked, this, [this, i] { Q_EMIT forkRequested(i); });
        m_forksSection->layout()->addWidget(button);
        if (fork.description.empty())
            continue;
        auto* description = new WrapLabel(m_forksSection);
        description->setProperty("role", "muted");
        showLabText(description, fork.description);
        m_forksSection->layout()->addWidget(description);
    }
    m_forksSection->setVisible(!forks.empty());
}

void FinishCard::showLostPoints(const lab::GuideView& guide)
{
    auto losses = describeLostPoints(guide);
    if (std::ranges::any_of(guide.steps, &lab::StepView::isReplayed))
        losses << tr("The lab replayed some steps. Their times and names are those of the replay.");
    m_lostPointsLabel->setText(losses.join(u'\n'));
    m_lostPointsLabel->setVisible(!losses.isEmpty());
}

} // namespace halab::app
