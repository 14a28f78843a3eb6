#include "gui/learn/guide/step_card.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/small_pieces.h"
#include "gui/kit/widgets/term_label.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/learn/guide/check_row.h"
#include "gui/learn/guide/lint_list.h"
#include "gui/learn/guide/prediction_view.h"
#include "gui/learn/guide/question_box.h"
#include "gui/learn/guide/rounds_table.h"
#include "gui/learn/guide/sentence_button.h"
#include "gui/learn/guide/slider_box.h"
#include "gui/learn/guide/step_help.h"
#include "gui/learn/guide/step_record.h"
#include "gui/learn/guide/step_title.h"

#include <QApplication>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

constexpr int bodyRight = 14;

/// Returns true if the check still expects an event within its time window.
bool isAwaited(const lab::CheckView& check)
{
    return check.questions.empty() && check.round.empty() && !check.isLasting && check.windowTo > Duration::zero() &&
        check.verdict != lab::Verdict::Pass;
}

/// Returns true if the check observes the cluster instead of grading an answer.
bool isSeen(const lab::CheckView& check) { return check.questions.empty(); }

/// Removes check texts and duration breakdowns that the prediction feedback already shows. The calm view also drops the
/// elapsed time, which would be left without context.
lab::StepView withoutReasons(lab::StepView step, bool isCalm)
{
    for (const auto& prediction : step.predictions) {
        for (auto& check : step.checks) {
            if (!check.text.empty() && prediction.because.find(check.text) != std::string::npos) {
                check.text.clear();
                if (isCalm && check.sum.empty())
                    check.elapsed = {};
            }
            if (!check.sum.empty() && !prediction.sum.empty() && check.sum.back().to == prediction.sum.back().to)
                check.sum.clear();
        }
    }
    return step;
}

} // namespace

StepCard::StepCard(int number, const lab::StepView& step, QWidget* parent)
    : QFrame(parent)
    , m_number(number)
{
    setObjectName(QStringLiteral("step:") + QString::fromStdString(step.id));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 4, 0, 4);
    column->setSpacing(2);
    m_title = new StepTitle(number, this);
    m_title->setObjectName(QStringLiteral("title:") + QString::fromStdString(step.id));
    m_text = new TermLabel(this);
    makeAsked(step);
    makeWork(step);
    m_record = new StepRecord(this);
    for (QWidget* widget :
        std::initializer_list<QWidget*>{m_title, makeHead(), m_text, makeCharts(step), m_asked, makePredicted()})
        column->addWidget(widget);
    if (step.slider) { // above the checks, so that it is visible in a short window
        m_slider = new SliderBox(*step.slider, this);
        column->addWidget(m_slider);
    }
    for (QWidget* widget : std::initializer_list<QWidget*>{makeExpected(step), m_work, m_record})
        column->addWidget(widget);
    indent();
    connect(&Theme::instance(), &Theme::changed, this, &StepCard::indent);
    connect(m_title, &StepTitle::openWanted, this, &StepCard::setOpen);
    connect(m_record, &StepRecord::eventWanted, this, &StepCard::eventWanted);
    show(step, {});
}

QWidget* StepCard::makeCharts(const lab::StepView& step)
{
    m_charts = new QWidget(this);
    auto* column = new QVBoxLayout(m_charts);
    column->setSpacing(5);
    for (const auto& chart : step.charts) {
        auto* button = new SentenceButton(tr("Draw: %1").arg(shownLine(chart.title)), m_charts);
        button->setObjectName(QStringLiteral("chart:%1").arg(column->count()));
        connect(button, &QPushButton::clicked, this, [this, chart] {
            Q_EMIT chartWanted(QString::fromStdString(chart.node), QString::fromStdString(chart.expression));
        });
        column->addWidget(button);
    }
    return m_charts;
}

QWidget* StepCard::makeHead()
{
    m_head = new QWidget(this);
    auto* column = new QVBoxLayout(m_head);
    column->setContentsMargins(0, 0, 0, 4);
    column->setSpacing(1);
    m_headNumber = new QLabel(m_head);
    m_headNumber->setProperty("role", "section");
    m_headNumber->setFont(Theme::font(0.85, QFont::DemiBold));
    m_headTitle = new WrapLabel(m_head);
    m_headTitle->setTextFormat(Qt::PlainText);
    m_headTitle->setFont(Theme::font(1.5, QFont::DemiBold));
    column->addWidget(m_headNumber);
    column->addWidget(m_headTitle);
    return m_head;
}

QWidget* StepCard::makePredicted()
{
    m_predicted = new QWidget(this);
    m_answers = new PredictionAnswers(m_predicted);
    (new QVBoxLayout(m_predicted))->addWidget(m_answers);
    return m_predicted;
}

QWidget* StepCard::makeExpected(const lab::StepView& step)
{
    m_expected = new QWidget(this);
    auto* column = new QVBoxLayout(m_expected);
    column->setContentsMargins(0, 10, 0, 2);
    column->setSpacing(12);
    auto* title = new QLabel(tr("WHAT YOU SHOULD SEE"), m_expected);
    if (step.moves)
        title->setText(tr("YOUR GOAL"));
    title->setProperty("role", "section");
    title->setFont(Theme::font(0.85, QFont::DemiBold));
    column->addWidget(makeHairline(m_expected));
    column->addWidget(title);
    return m_expected;
}

void StepCard::makeAsked(const lab::StepView& step)
{
    m_asked = new QWidget(this);
    auto* column = new QVBoxLayout(m_asked);
    column->setSpacing(5);
    m_play = new QPushButton(this);
    m_play->setObjectName(QStringLiteral("play"));
    connect(m_play, &QPushButton::clicked, this, &StepCard::playWanted);
    column->addWidget(m_play, 0, Qt::AlignLeft);
    if (std::ranges::none_of(step.checks, [](const auto& check) { return !check.questions.empty(); }))
        return;
    m_questions = new QuestionBox(step.checks, m_asked);
    if (step.kind == "predict")
        m_questions->setPrediction();
    connect(m_questions, &QuestionBox::answered, this, &StepCard::answered);
    connect(m_questions, &QuestionBox::placeWanted, this, &StepCard::placeWanted);
    connect(m_questions, &QuestionBox::told, this, &StepCard::revealWanted);
    column->addWidget(m_questions);
}

void StepCard::makeWork(const lab::StepView& step)
{
    m_work = new QWidget(this);
    auto* column = new QVBoxLayout(m_work);
    column->setSpacing(5);
    m_follows = new QWidget(m_work);
    auto* follows = new QHBoxLayout(m_follows);
    follows->setContentsMargins(0, 4, CheckRow::pointsWidth() + 8, 0);
    auto* what = new WrapLabel(m_follows);
    what->setText(tr("What happens next"));
    auto* within = new QLabel(tr("within"), m_follows);
    for (auto* label : std::initializer_list<QLabel*>{what, within}) {
        label->setProperty("role", "muted");
        label->setFont(Theme::font(0.9));
    }
    follows->addWidget(what, 1, Qt::AlignBottom);
    follows->addWidget(within, 0, Qt::AlignBottom);
    column->addWidget(m_follows);
    for (const auto& check : step.checks) {
        if (!check.questions.empty() || !check.round.empty())
            continue; // QuestionBox and RoundsTable show these checks
        auto* row = new CheckRow(m_work);
        m_checks[QString::fromStdString(check.id)] = row;
        column->addWidget(row);
        if (!check.lintWish)
            continue;
        auto* findings = new LintList(m_work);
        m_findings[QString::fromStdString(check.id)] = findings;
        connect(findings, &LintList::placeWanted, this, &StepCard::placeWanted);
        column->addWidget(findings);
    }
    if (!step.rounds.empty()) {
        m_rounds = new RoundsTable(m_work);
        column->addWidget(m_rounds);
    }
    m_moves = new WrapLabel(m_work);
    m_moves->setObjectName(QStringLiteral("moves"));
    m_moves->setTextFormat(Qt::PlainText);
    m_moves->setVisible(step.moves.has_value());
    column->addWidget(m_moves);
    m_again = new WrapLabel(m_work);
    m_again->setTextFormat(Qt::PlainText);
    m_again->setFont(Theme::font(1.0, QFont::DemiBold));
    column->addWidget(m_again);
    m_help = new StepHelp(m_work);
    connect(m_help, &StepHelp::hintWanted, this, &StepCard::hintWanted);
    connect(m_help, &StepHelp::solveWanted, this, &StepCard::solveWanted);
    connect(m_help, &StepHelp::appeared, this, &StepCard::revealWanted);
    column->addWidget(m_help);
}

/// Aligns the content with the title text at the current font size.
void StepCard::indent()
{
    const int left = m_isCalm ? 0 : StepTitle::textLeft(), right = m_isCalm ? 0 : bodyRight;
    m_text->setContentsMargins(left, 2, right, 3);
    m_charts->layout()->setContentsMargins(left, 2, right, 3);
    m_asked->layout()->setContentsMargins(left, 2, right, 3);
    m_predicted->layout()->setContentsMargins(left, 6, right, 3);
    m_work->layout()->setContentsMargins(left, 0, right, m_isCalm ? 0 : 6); // space above the card's frame
    m_record->setContentsMargins(left, 0, right, 0);
    if (m_slider)
        m_slider->setContentsMargins(left, 0, right, 0);
}

void StepCard::setCalm(bool isCalm)
{
    if (std::exchange(m_isCalm, isCalm) == isCalm)
        return;
    for (auto* row : std::as_const(m_checks))
        row->setCalm(isCalm);
    m_record->setCalm(isCalm);
    m_work->layout()->setSpacing(isCalm ? 8 : 5);
    m_text->setFont(Theme::font(isCalm ? 1.1 : 1.0));
    showText(m_step.text);
    indent();
    arrange();
}

void StepCard::showText(const std::string& text)
{
    constexpr int calmLines = 125; // percent
    m_text->showText(text, m_terms, m_isCalm ? calmLines : 100);
}

void StepCard::setTerms(const QSet<int>& terms)
{
    m_terms = terms;
    showText(m_step.text);
}

/// Shows the parts for the step's state. An upcoming step shows only its title, and a finished one its summary if
/// expanded.
void StepCard::arrange()
{
    const bool isCurrent = m_step.state == lab::StepState::Current, isOpen = isDone() && m_open;
    setLook(this, "card", isCurrent && !m_isCalm ? QStringLiteral("current") : QStringLiteral("step"));
    m_headNumber->setText((m_step.state == lab::StepState::Passed ? tr("STEP %1: DONE")
            : isDone()                                            ? tr("STEP %1: SKIPPED")
                                                                  : tr("STEP %1"))
                              .arg(m_number));
    if (m_step.moves && isCurrent)
        m_headNumber->setText(tr("CHALLENGE"));
    m_title->setVisible(!m_isCalm);
    m_head->setVisible(m_isCalm);
    m_text->setVisible(isCurrent || (m_isCalm && isOpen && !m_slider)); // a slider takes the space of the instructions
    m_expected->setVisible(m_isCalm && (isCurrent || isOpen) && std::ranges::any_of(m_step.checks, isSeen));
    m_answers->show(m_step.predictions);
    m_predicted->setVisible((isCurrent || isOpen) && !m_step.predictions.empty());
    m_asked->setVisible(isCurrent && (m_questions || !m_play->isHidden()));
    m_charts->setVisible((isCurrent || isOpen) && !m_step.charts.empty());
    m_work->setVisible(isCurrent);
    if (isOpen)
        m_record->show(m_step);
    m_record->setVisible(isOpen);
    if (m_slider)
        m_slider->setVisible(isOpen);
}

QWidget* StepCard::firstControl() const
{
    if (m_work->isHidden())
        return m_title->isEnabled() && !m_isCalm ? m_title : nullptr;
    if (auto* field = m_questions ? m_questions->firstField() : nullptr)
        return field;
    return m_play->isHidden() ? m_help->firstControl() : m_play;
}

bool StepCard::isDone() const
{
    return m_step.state == lab::StepState::Passed || m_step.state == lab::StepState::Skipped;
}

void StepCard::setOpen(bool open)
{
    if (open == m_open)
        return;
    m_open = open;
    arrange();
    m_title->show(m_step, open && isDone());
    Q_EMIT unfolded(open);
    if (open && isDone())
        Q_EMIT revealWanted(this);
}

void StepCard::showDraft(const std::optional<std::vector<lab::LintFinding>>& findings)
{
    for (auto* list : std::as_const(m_findings))
        list->showDraft(findings);
}

void StepCard::show(const lab::StepView& told, const lab::GuideView& guide)
{
    const auto step = withoutReasons(told, m_isCalm);
    const bool isCurrent = step.state == lab::StepState::Current;
    const bool isDone = step.state == lab::StepState::Passed || step.state == lab::StepState::Skipped;
    const auto* focus = QApplication::focusWidget();
    if (m_work->isVisible() && !isCurrent && (m_work->isAncestorOf(focus) || m_asked->isAncestorOf(focus))) {
        // The focused control is about to be hidden, so move the focus to this step's title.
        m_title->show(step, m_open);
        if (m_isCalm)
            Q_EMIT focusLeft();
        else
            m_title->setFocus(Qt::OtherFocusReason);
    }
    // Placeholders resolve as the run progresses: "Start … again" becomes "Start prometheus-2 again".
    if (step.text != m_step.text)
        showText(step.text);
    m_title->show(step, m_open && isDone);
    m_headTitle->setText(shownLine(step.title));
    if (isCurrent) {
        m_play->setText(shownName(shownLine(step.play)));
        m_play->setVisible(!step.play.empty());
        m_play->setEnabled(!guide.playing || m_play->hasFocus()); // disabling it would drop the focus
        for (const auto& check : step.checks) {
            if (auto* row = m_checks.value(QString::fromStdString(check.id)))
                row->show(check);
            if (auto* findings = m_findings.value(QString::fromStdString(check.id)))
                findings->show(check);
        }
        if (m_rounds)
            m_rounds->show(step.rounds);
        m_follows->setVisible(!m_isCalm && std::ranges::any_of(step.checks, isAwaited));
        if (m_questions)
            m_questions->show(step.checks);
        if (const auto& moves = step.moves)
            m_moves->setText(shownText(moves->text + (moves->names.empty() ? "" : "\n") + moves->names));
        m_again->setText(shownText(step.again));
        m_again->setVisible(!step.again.empty());
        m_help->show(step, guide.mode != lab::LabMode::Student, step.solved ? shownText(guide.solveError) : QString());
    }
    m_step = step;
    arrange();
}

} // namespace halab::app
