#include "gui/learn/guide/finish_card.h"

#include "gui/kit/platform/browser_words.h"
#include "gui/kit/platform/frame.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/flow_layout.h"
#include "gui/kit/widgets/markup.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/term_label.h"
#include "gui/kit/widgets/term_marks.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/sentence_button.h"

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

/// Appends one line to `out` for each reason why the step lost points.
void collectLosses(const lab::StepView& step, QStringList& out)
{
    const auto line = [&](int points, const QString& what, const QString& why) {
        const bool isQuestion = what.endsWith(u'?'); // avoid a colon after a question mark
        out << (isQuestion ? FinishCard::tr("−%1  %2 (%3)") : FinishCard::tr("−%1  %2: %3")).arg(points).arg(what, why);
    };
    const auto title = shownLine(step.title);
    if (step.earned == step.points)
        return;
    if (step.solved)
        return line(step.points - step.earned, title, FinishCard::tr("solved by the lab"));
    if (step.state == lab::StepState::Skipped)
        return line(step.points - step.earned, title, FinishCard::tr("skipped"));
    for (const auto& check : step.checks) {
        if (check.earned == check.points)
            continue;
        const auto why = check.verdict != lab::Verdict::Pass ? FinishCard::tr("not passed")
            : check.wrongAnswers == 0                        ? FinishCard::tr("not on the first try")
            : check.wrongAnswers == 1                        ? FinishCard::tr("right on the second try")
                                      : FinishCard::tr("right after %1 wrong answers").arg(check.wrongAnswers);
        line(check.points - check.earned, shownLine(check.title), why);
    }
}

/// Returns the questions that the student answered and whose outcome has since been measured.
std::vector<lab::QuestionView> predictionsOf(const lab::GuideView& guide)
{
    const auto isCompared = [](const lab::QuestionView& one) { return !one.answer.empty() && !one.truth.empty(); };
    std::vector<lab::QuestionView> out;
    for (const auto& step : guide.steps)
        for (const auto& check : step.checks)
            if (!step.solved)
                std::ranges::copy_if(check.questions, std::back_inserter(out), isCompared);
    return out;
}

/// Creates an empty, hidden container with a vertical layout.
QWidget* makeSection(const QString& name, QWidget* parent)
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
void beginSection(QWidget* section, const QString& title)
{
    qDeleteAll(section->findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly));
    section->hide(); // children added to a visible widget would only appear later
    auto* heading = new QLabel(title, section);
    heading->setProperty("role", "section");
    section->layout()->addWidget(heading);
}

} // namespace

FinishCard::FinishCard(QWidget* parent)
    : QFrame(parent)
{
    setProperty("card", "soft");
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 14, 16, 16);
    column->setSpacing(7);
    m_title = new WrapLabel(this);
    m_title->setFont(Theme::font(1.15, QFont::DemiBold));
    m_text = new TermLabel(this);
    m_losses = new WrapLabel(this);
    m_losses->setTextFormat(Qt::PlainText);
    m_losses->setObjectName(QStringLiteral("losses"));
    m_losses->setProperty("role", "muted");
    m_nextTitle = new WrapLabel(this);
    m_nextTitle->setTextFormat(Qt::PlainText);
    m_next = new QPushButton(tr("Next exercise"), this);
    m_next->setObjectName(QStringLiteral("finishNext"));
    m_home = new QPushButton(tr("All exercises"), this);
    m_home->setObjectName(QStringLiteral("finishHome"));
    auto* again = new QPushButton(tr("Start over"), this);
    again->setObjectName(QStringLiteral("finishAgain"));
    auto* report = new QPushButton(tr("Report…"), this);
    report->setObjectName(QStringLiteral("finishReport"));
    report->setToolTip(tr("Save a report of this run as PDF or HTML"));
    auto* recording = new QPushButton(tr("Save the recording…"), this);
    recording->setObjectName(QStringLiteral("finishRecording"));
    recording->setToolTip(tr("Save the whole run as one small file that you can open on any machine"));
    m_export = new QPushButton(tr("Export for real servers"), this);
    m_export->setObjectName(QStringLiteral("finishExport"));
    connect(m_export, &QPushButton::clicked, this, &FinishCard::exportWanted);
    connect(report, &QPushButton::clicked, this, &FinishCard::reportWanted);
    connect(recording, &QPushButton::clicked, this, &FinishCard::recordingWanted);
    connect(m_next, &QPushButton::clicked, this, &FinishCard::nextWanted);
    connect(m_home, &QPushButton::clicked, this, &FinishCard::homeWanted);
    connect(again, &QPushButton::clicked, this, &FinishCard::resetWanted);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_title, m_losses, m_text, m_nextTitle})
        column->addWidget(widget);
    auto* buttons = new QWidget(this);
    auto* flow = new FlowLayout(buttons, 8, 8);
    for (QWidget* widget : std::initializer_list<QWidget*>{m_next, m_home, again, m_export, report, recording}) {
        widget->installEventFilter(this);
        flow->addWidget(widget);
    }
    column->addWidget(buttons);
    buttons->setVisible(!isEmbedded()); // they lead to other pages
    m_predictions = makeSection(QStringLiteral("predictions"), this);
    m_forks = makeSection(QStringLiteral("forks"), this);
    column->addWidget(m_predictions);
    column->addWidget(m_forks);
    setNext({});
    hide();
}

void FinishCard::setNext(const QString& title)
{
    m_next->setVisible(!title.isEmpty());
    m_nextTitle->setVisible(!title.isEmpty() && !isEmbedded());
    m_nextTitle->setText(tr("Next: %1").arg(shownLine(title)));
    setLook(m_next, "kind", QStringLiteral("primary"));
    setLook(m_home, "kind", title.isEmpty() ? QStringLiteral("primary") : QString());
}

QWidget* FinishCard::firstControl() const { return m_next->isHidden() ? m_home : m_next; }

void FinishCard::show(const lab::GuideView& guide)
{
    if (!guide.finished)
        return;
    m_title->setText(
        (guide.verdict == lab::Verdict::Pass ? tr("Passed: %1 of %2 points") : tr("Finished: %1 of %2 points"))
            .arg(guide.score)
            .arg(guide.scoreMax));
    if (guide.verdict == lab::Verdict::Fail)
        m_title->setText(m_title->text() + u'\n' + tr("You need %1 points to pass").arg(guide.passPoints));
    const auto text = wordsHere(QString::fromStdString(guide.finishText)).toStdString();
    m_text->showText(text, termsIn(labTextAsHtml(text)) - m_explained);
    m_export->setVisible(std::ranges::any_of(guide.steps, [](const auto& step) { return !step.rounds.empty(); }));
    showLosses(guide);
    showPredictions(guide);
    showForks(guide.forks);
}

void FinishCard::showEvent(QShowEvent* event)
{
    QFrame::showEvent(event);
    m_seenSince.start();
    m_pointer = QCursor::pos();
}

/// Ignores accidental clicks just after the card appears. It may appear under the pointer of a student who clicked an
/// answer and then clicks again.
bool FinishCard::eventFilter(QObject* watched, QEvent* event)
{
    constexpr qint64 unseenMs = 800;
    const bool isPress = event->type() == QEvent::MouseButtonPress || event->type() == QEvent::MouseButtonDblClick;
    if (!isPress || !m_seenSince.isValid() || m_seenSince.elapsed() > unseenMs)
        return QFrame::eventFilter(watched, event);
    const auto way = static_cast<QMouseEvent*>(event)->globalPosition().toPoint() - m_pointer;
    return way.manhattanLength() < QApplication::startDragDistance();
}

void FinishCard::showPredictions(const lab::GuideView& guide)
{
    const auto questions = predictionsOf(guide);
    QString predicted;
    for (const auto& one : questions)
        predicted += QString::fromStdString(one.id + '|' + one.answer + '|' + one.truth + '\n');
    if (std::exchange(m_predicted, predicted) == predicted)
        return;
    beginSection(m_predictions, tr("YOUR PREDICTIONS"));
    auto* view = new PredictionView(questions, false, m_predictions);
    connect(view, &PredictionView::eventWanted, this, &FinishCard::eventWanted);
    m_predictions->layout()->addWidget(view);
    m_predictions->setVisible(!questions.empty());
}

/// Shows a button for each fork, with its description below.
void FinishCard::showForks(const std::vector<lab::ForkView>& forks)
{
    std::vector<std::string> titles;
    titles.reserve(forks.size());
    for (const auto& fork : forks)
        titles.push_back(fork.title);
    if (titles == m_forkTitles)
        return;
    m_forkTitles = titles;
    beginSection(m_forks, tr("WHAT IF"));
    for (int i = 0; i < int(forks.size()); ++i) {
        const auto& fork = forks[std::size_t(i)];
        auto* button = new SentenceButton(shownLine(fork.title), m_forks);
        button->setObjectName(QStringLiteral("fork:%1").arg(i));
        button->setToolTip(tr("Play this step again with this change. Your result stays."));
        button->installEventFilter(this);
        connect(button, &QPushButton::clicked, this, [this, i] { Q_EMIT forkWanted(i); });
        m_forks->layout()->addWidget(button);
        if (fork.say.empty())
            continue;
        auto* say = new WrapLabel(m_forks);
        say->setProperty("role", "muted");
        showLabText(say, fork.say);
        m_forks->layout()->addWidget(say);
    }
    m_forks->setVisible(!forks.empty());
}

void FinishCard::showLosses(const lab::GuideView& guide)
{
    QStringList losses;
    for (const auto& step : guide.steps)
        collectLosses(step, losses);
    if (guide.hintCost > 0)
        losses << tr("−%1  hints").arg(guide.hintCost);
    if (std::ranges::any_of(guide.steps, &lab::StepView::isReplayed))
        losses << tr("The lab replayed some steps when you came back. Their times and names are those of the replay.");
    m_losses->setText(losses.join(u'\n'));
    m_losses->setVisible(!losses.isEmpty());
}

} // namespace halab::app
