#include "gui/inspector/query/query_page.h"

#include "base/flags.h"
#include "gui/inspector/expression/expression_editor.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/kit/platform/async.h"
#include "gui/kit/widgets/responsive_layout.h"
#include "prometheus/services.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/answer_texts.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/named_field.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/session/lab_access.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>
#include <QVBoxLayout>

#include <utility>

namespace halab::app {

namespace {

/// The node gives up after two minutes; the window waits a little longer for it to say so.
constexpr auto answerWithin = std::chrono::seconds{130};
constexpr int runningTickMs = 100;

} // namespace

QueryPage::QueryPage(LabAccess& controller, QWidget* parent)
    : InspectorPage(parent)
    , m_controller(controller)
{
    setObjectName(QStringLiteral("expressionPage"));
    m_names = new SeriesNames(controller, this);
    constexpr int wideFromEm = 52;
    auto* sections = new ResponsiveLayout(this, wideFromEm);
    sections->setContentsMargins(16, 8, 16, 8);
    sections->setSpacing(10);
    auto* column = sections->addSection(2, 0);
    makeEditor(column);
    makeCommands(column);
    makeTimeRow(column);
    makeStatus(column);
    column->addStretch();
    makeAnswer(sections->addSection(3, 1));

    m_runningTick.setInterval(runningTickMs);
    connect(&m_runningTick, &QTimer::timeout, this, &QueryPage::showRunning);
    m_editor->setNames([this](const CompletionContext& context) { return m_names->of(m_node, context); });
    connect(m_names, &SeriesNames::arrived, this, [this](const QString& node) {
        if (node == m_node)
            m_editor->namesArrived();
    });
    connect(m_editor, &ExpressionEditor::evaluateWanted, this, &QueryPage::evaluate);
    connect(m_editor, &ExpressionEditor::cancelWanted, this, &QueryPage::cancel);
    connect(m_editor, &ExpressionEditor::historyWanted, this, &QueryPage::stepHistory);
    connect(m_editor, &ExpressionEditor::faultChanged, this, &QueryPage::showFault);
    connect(m_evaluate, &QPushButton::clicked, this, &QueryPage::evaluate);
    connect(m_cancel, &QPushButton::clicked, this, &QueryPage::cancel);
    connect(m_tabs, &TabStrip::currentChanged, this, [this](const QString& id) { switchTo(id == u"chart" ? Chart : Table); });
    for (auto* field : {m_range, m_end, m_step})
        connect(field, &QLineEdit::returnPressed, this, &QueryPage::evaluate);
    connect(m_shorter, &QToolButton::clicked, this, [this] { changeRange(-1); });
    connect(m_longer, &QToolButton::clicked, this, [this] { changeRange(1); });
    connect(m_stacked, &QToolButton::toggled, this, [this](bool on) {
        state().stacked = on;
        m_chart->setStacked(on);
    });
    connect(m_labels, &QToolButton::toggled, this, [this](bool on) {
        m_table->answer()->setLabelColumns(on);
        m_table->horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
        m_table->fit();
    });
    connect(m_table, &AnswerTable::selectorWanted, this, &QueryPage::ask);
    connect(m_chart, &RangeChart::rangeWanted, this, &QueryPage::zoom);
    connect(&controller, &LabAccess::snapshotChanged, this, [this] {
        // Why a node did not answer is told by what it does, which is known a moment later, and changes.
        const auto found = m_states.constFind(m_node);
        if (const auto* view = nodeView(); view && view->stateSince != std::exchange(m_nodeSince, view->stateSince))
            learnLanguage(); // it may have been started with other flags
        if (found != m_states.constEnd() && found->request == 0 && found->answers[found->view] &&
            found->answers[found->view]->errorType == u"unreachable")
            showAnswer();
    });
    connect(&controller, &LabAccess::snapshotChanged, this, &QueryPage::advanceLiveChart);
    connect(&Theme::instance(), &Theme::changed, this, &QueryPage::applyTheme);
    applyTheme();
    showState();
}

bool QueryPage::isRunning() const { return m_states.value(m_node).request != 0; }

void QueryPage::keepFields()
{
    if (m_node.isEmpty())
        return;
    auto& kept = state();
    kept.text = m_editor->text();
    kept.range = {.range = m_range->text(), .end = m_end->text(), .step = m_step->text()};
}

void QueryPage::open(const InspectionTarget& target)
{
    setNode(target.node);
    keepFields();
    const auto kept = m_states.value(m_node);
    const auto& answer = kept.answers[Table];
    if (kept.view != Table || !answer || !answer->errorType.isEmpty() || isRunning() || m_controller.isPaused())
        return;
    if (auto question = answer->question; kept.range.end.isEmpty() && setTimes(question, kept.range))
        send(question);
}

void QueryPage::setNode(const QString& node)
{
    if (node == m_node)
        return;
    keepFields();
    if (const auto before = m_states.value(m_node); !m_states.contains(node) && !before.text.isEmpty()) {
        auto& first = m_states[node]; // one compares servers by asking them the same
        first.text = before.text;
        first.view = before.view;
        first.range = before.range;
    }
    m_node = node;
    m_isChartLive = false;
    m_history.leave();
    showState();
    learnLanguage();
}

/// The node's flags say which release it answers as, and what is switched on.
void QueryPage::learnLanguage()
{
    m_controller.settings(m_node, this, [this, node = m_node](const lab::NodeSettings& settings) {
        if (node != m_node)
            return;
        prometheus::Options options(prometheus::defaultRelease());
        Flags flags("prometheus", "");
        prometheus::bindFlags(flags, options);
        if (flags.parse(settings.flags))
            m_editor->setSemantics(prometheus::semanticsOf(options));
    });
}

void QueryPage::clear()
{
    keepFields();
    m_states.removeIf([](const auto& one) { return one.value().text.isEmpty(); });
    for (auto& kept : m_states) {
        kept.answers = {};
        kept.request = 0; // the controller drops answers of a lab that was left
    }
    ++m_generation;
    m_names->clear();
    if (!m_node.isEmpty())
        showState();
}

const lab::NodeView* QueryPage::nodeView() const
{
    const auto& snapshot = m_controller.snapshot();
    return snapshot ? snapshot->node(m_node.toStdString()) : nullptr;
}

Time QueryPage::now() const { return m_controller.snapshot() ? m_controller.snapshot()->now : zeroTime; }
Time QueryPage::labStart() const { return m_controller.snapshot() ? m_controller.snapshot()->startedAt : zeroTime; }

void QueryPage::ask(const QString& expression)
{
    m_editor->replaceText(expression);
    m_editor->setFocus(Qt::OtherFocusReason);
    evaluate();
}

void QueryPage::draw(const QString& expression, const RangeFields& range)
{
    if (m_node.isEmpty())
        return;
    auto& kept = state();
    kept.view = Chart;
    kept.range = range;
    showState();
    ask(expression);
    m_isChartLive = range.end.isEmpty();
}

/// Extends a chart from draw() to the present, once a second. Waits while the user reads values off it.
void QueryPage::advanceLiveChart()
{
    constexpr int intervalMs = 1000;
    if (!m_isChartLive || !m_chart->isVisible() || m_chartPage->underMouse() || m_chart->reading() || isRunning() ||
        !state().since.hasExpired(intervalMs) || m_controller.isPaused() || m_chart->hasHiddenSeries())
        return;
    if (auto question = m_chart->answer()->question; setTimes(question, state().range))
        send(question);
}

void QueryPage::evaluate()
{
    if (m_node.isEmpty())
        return;
    keepFields();
    m_isChartLive = false;
    m_editor->closePopup();
    m_editor->check();
    auto& kept = state();
    dropRequest(kept);
    QueryQuestion question{.expression = kept.text.trimmed(), .isRange = kept.view == Chart};
    if (question.expression.isEmpty()) {
        kept.answers[kept.view].reset();
        return showState();
    }
    m_history.add(question.expression);
    if (const auto timed = setTimes(question, kept.range); !timed) {
        kept.answers[kept.view] = refusedAnswer(question, timed.error());
        return showState();
    }
    send(question);
}

Result<void> QueryPage::setTimes(QueryQuestion& question, const RangeFields& fields) const
{
    if (!question.isRange) {
        const auto moment = momentOf(fields.end, now(), labStart());
        HALAB_TRY(moment);
        question.time = *moment;
        return {};
    }
    const auto range = rangeOf(fields, now(), labStart());
    HALAB_TRY(range);
    question.start = range->start;
    question.end = range->end;
    question.step = range->step;
    return {};
}

void QueryPage::send(const QueryQuestion& question)
{
    auto& kept = state();
    if (auto& old = kept.answers[kept.view]; old && old->question.expression != question.expression)
        old.reset(); // it would be taken for this one's while that is waited for, or taken back
    kept.asked = question;
    kept.since.start();
    // The lab's clock runs faster at higher speeds; the wait is as long for who waits.
    const auto factor = std::max(1.0, m_controller.options().speed);
    const LabAccess::Request request{.node = m_node, .method = "POST", .target = question.target(), .body = question.form(),
        .contentType = "application/x-www-form-urlencoded",
        .timeout = Duration{static_cast<Duration::rep>(double(Duration{answerWithin}.count()) * factor)}};
    if (m_controller.isPaused()) // what is asked now is answered now, whatever is in the air
        m_controller.noteOpened(m_node + QStringLiteral("/expression"));
    kept.request = m_controller.request(request, this,
        [this, node = m_node, question, generation = m_generation, since = kept.since](const LabAccess::Answer& answer) {
            const double seconds = double(since.nsecsElapsed()) / 1e9;
            // Reading ten thousand series takes longer than a frame may: another thread does it.
            runAsync(this, [=] { return readAnswer(question, answer.status, answer.body, seconds); },
                [this, node, generation](const QueryAnswerPtr& read) { receive(node, generation, read); });
        });
    m_runningTick.start();
    showRunning();
}

void QueryPage::receive(const QString& node, quint64 generation, const QueryAnswerPtr& answer)
{
    const auto found = m_states.find(node);
    if (generation != m_generation || found == m_states.end() || found->request == 0)
        return;
    const auto& asked = found->asked;
    const auto& got = answer->question;
    if (asked.expression != got.expression || asked.isRange != got.isRange || asked.time != got.time || asked.end != got.end || asked.start != got.start)
        return; // of a question that was taken back while its answer was being read
    found->request = 0;
    found->answers[got.isRange ? Chart : Table] = answer;
    if (node != m_node)
        return;
    showRunning();
    showAnswer();
}

void QueryPage::dropRequest(NodeState& kept)
{
    m_controller.cancel(kept.request);
    kept.request = 0;
}

void QueryPage::cancel()
{
    if (!isRunning())
        return;
    auto& kept = state();
    dropRequest(kept);
    showRunning();
    showAnswer();
    m_status->show();
    m_status->setText(tr("Cancelled after %1 s.").arg(double(kept.since.elapsed()) / 1000, 0, 'f', 1));
    m_editor->setFocus(Qt::OtherFocusReason);
}

/// Esc takes the question back from everywhere on the page.
void QueryPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && isRunning())
        cancel();
    else
        QWidget::keyPressEvent(event);
}

void QueryPage::switchTo(View view)
{
    if (m_node.isEmpty() || state().view == view)
        return;
    keepFields();
    auto& kept = state();
    kept.view = view;
    const auto& answer = kept.answers[view];
    const auto& other = kept.answers[view == Table ? Chart : Table];
    const bool running = kept.request != 0;
    showState();
    // What was evaluated on the one tab is wanted on the other too.
    const auto text = kept.text.trimmed();
    if (!text.isEmpty() && (running || other) && (!answer || answer->question.expression != text))
        evaluate();
}

void QueryPage::stepHistory(int direction)
{
    const auto text = m_history.step(direction, m_editor->text());
    if (!text.isNull())
        m_editor->replaceText(text);
}

void QueryPage::zoom(double start, double end)
{
    const double span = std::max(1.0, std::round(end - start));
    m_range->setText(QStringLiteral("%1s").arg(span, 0, 'f', 0));
    m_end->setText(momentText(end, labStart(), true).replace(u'−', u'-').startsWith(u'-') ? QString::number(end, 'f', 1) : momentText(end, labStart(), true));
    evaluate();
}

void QueryPage::changeRange(int direction)
{
    m_range->setText(neighbourRange(m_range->text(), direction));
    if (!m_editor->text().trimmed().isEmpty())
        evaluate();
}

} // namespace halab::app
