// What the page shows of its node's state.

#include "gui/inspector/expression/expression_editor.h"
#include "gui/inspector/expression/series_names.h"
#include "gui/inspector/query/answer_table.h"
#include "gui/inspector/query/answer_texts.h"
#include "gui/inspector/query/chart_legend.h"
#include "gui/inspector/query/query_page.h"
#include "gui/inspector/query/range_chart.h"
#include "gui/inspector/query/series_colors.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/named_field.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/tab_strip.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>
#include <QToolButton>

namespace halab::app {

namespace {

/// Quick answers come and go without a word of waiting.
constexpr int runningVisibleAfterMs = 150;

} // namespace

void QueryPage::showState()
{
    const auto kept = m_states.value(m_node);
    if (m_editor->text() != kept.text) {
        m_editor->replaceText(kept.text);
        m_editor->document()->clearUndoRedoStacks(); // they lead to another node's text
    }
    m_editor->check();
    showFault();
    m_range->setText(kept.range.range);
    m_end->setText(kept.range.end);
    m_step->setText(kept.range.step);
    m_stacked->setChecked(kept.stacked);
    m_tabs->setCurrent(kept.view == Chart ? QStringLiteral("chart") : QStringLiteral("table"));
    for (QWidget* widget : std::initializer_list<QWidget*>{m_rangeBox, m_step})
        widget->setVisible(kept.view == Chart);
    m_end->setName(kept.view == Chart ? tr("until") : tr("at"));
    m_end->setAccessibleName(kept.view == Chart ? tr("End of the range") : tr("Time of the evaluation"));
    if (kept.request != 0)
        m_runningTick.start();
    showRunning();
    showAnswer();
}

void QueryPage::showRunning()
{
    const auto found = m_states.constFind(m_node);
    const bool running = found != m_states.constEnd() && found->request != 0;
    const bool shown = running && found->since.hasExpired(runningVisibleAfterMs);
    if (!running)
        m_runningTick.stop();
    const bool hadFocus = m_cancel->hasFocus() || m_evaluate->hasFocus();
    m_running->setVisible(shown);
    m_cancel->setVisible(shown);
    m_evaluate->setVisible(!shown);
    if (hadFocus)
        (shown ? m_cancel : m_evaluate)->setFocus(Qt::OtherFocusReason);
    if (!shown)
        return;
    m_status->clear();
    m_status->hide();
    if (!found->answers[found->view] || m_pages->currentWidget() == m_messagePage)
        showMessage({}, {}, false); // examples, an old error or another question's answer would mislead
    const auto* view = nodeView();
    const bool paused = view && view->state == lab::NodeState::Paused;
    const auto seconds = QString::number(double(found->since.elapsed()) / 1000, 'f', 1);
    m_runningText->setText(paused ? tr("%1 is paused: waiting… %2 s").arg(m_node, seconds) : tr("Evaluating… %1 s").arg(seconds));
}

void QueryPage::showFault()
{
    const auto& fault = m_editor->fault();
    // Where the node's answer says the same, once is enough.
    const bool said = fault && m_pages->currentWidget() == m_messagePage && m_message->isVisibleTo(m_messagePage) &&
        m_message->text().contains(fault->message);
    m_fault->setVisible(fault && !said);
    if (fault)
        m_fault->setText(sanitizeText(fault->message));
}

void QueryPage::showAnswer()
{
    const auto kept = m_states.value(m_node);
    const auto& answer = kept.answers[kept.view];
    m_table->answer()->show(kept.view == Table ? answer : QueryAnswerPtr(), labStart());
    m_status->setVisible(answer != nullptr && kept.request == 0);
    m_messageTitle->show();
    if (!answer) {
        m_status->clear();
        return showExamples();
    }
    if (!answer->error.isEmpty()) {
        m_status->hide();
        const auto said = explainError(*answer, m_node, nodeView());
        return showMessage(said.title, said.text, true);
    }
    QString summary = summaryText(*answer);
    if (kept.view == Table && answer->points > AnswerModel::rowsMax)
        summary += tr(". Only the first %L1 rows are shown").arg(AnswerModel::rowsMax);
    if (kept.view == Chart && answer->series.size() > RangeChart::seriesMax)
        summary += tr(". Only the first %1 series are drawn").arg(RangeChart::seriesMax);
    for (const auto& warning : answer->warnings)
        summary += u'\n' + tr("Warning: %1").arg(warning);
    m_status->setText(summary);
    m_status->setToolTip(detailText(*answer));
    if (answer->series.isEmpty()) {
        const auto said = explainEmpty(*answer, m_node, m_names->metrics(m_node));
        return showMessage(said.title, said.text, false);
    }
    if (kept.view == Table) {
        showPage(m_table);
        m_table->fit();
        m_table->setCurrentIndex(m_table->model()->index(0, 0));
        m_table->clearSelection();
        m_table->scrollToTop();
        return;
    }
    if (m_chart->answer() != answer) {
        m_chart->setStacked(kept.stacked);
        m_chart->show(answer, labStart(), serverColorsOf(*answer, m_node, m_controller.snapshot()));
        m_legend->seriesChanged();
    }
    showPage(m_chartPage);
}

/// How an answer is shown is chosen where there is one.
void QueryPage::showPage(QWidget* page)
{
    m_pages->setCurrentWidget(page);
    m_labels->setVisible(page == m_table);
    m_stacked->setVisible(page == m_chartPage);
}

void QueryPage::showMessage(const QString& title, const QString& text, bool isError)
{
    showPage(m_messagePage);
    m_examples->hide();
    m_messageTitle->setText(title);
    m_message->setText(sanitizeText(text));
    m_message->show();
    setLook(m_messageTitle, "role", isError ? QStringLiteral("error") : QStringLiteral("title"));
    m_messagePage->setAccessibleName(title + QStringLiteral(". ") + text);
    showFault();
}

void QueryPage::showExamples()
{
    showPage(m_messagePage);
    setLook(m_messageTitle, "role", QStringLiteral("section"));
    m_messageTitle->setText(m_node.isEmpty() ? QString() : tr("Examples for %1").arg(m_node));
    m_message->hide();
    m_examples->show();
    showFault();
}

} // namespace halab::app
