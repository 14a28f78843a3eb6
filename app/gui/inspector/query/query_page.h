#pragma once

// A Prometheus' expression browser: the editor, and the answer as a table (of one moment) or a chart (of a range). Each
// node keeps its own expression, answers and running question; the page shows those of one node. A node
// that is looked at for the first time begins with the expression of the one before.

#include "gui/inspector/query/query_answer.h"
#include "gui/inspector/query/query_range.h"

#include "gui/inspector/expression/expression_history.h"
#include "gui/session/inspector_page.h"

#include <QElapsedTimer>
#include <QHash>
#include <QTimer>
#include <QWidget>

#include <array>

class QLabel;
class QMenu;
class QPushButton;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class AnswerTable;
class ChartLegend;
class ExpressionEditor;
class LabAccess;
class NamedField;
class SeriesNames;
class RangeChart;
class TabStrip;
class WrapLabel;

class QueryPage : public InspectorPage {
    Q_OBJECT

public:
    explicit QueryPage(LabAccess& controller, QWidget* parent = nullptr);

    /// Evaluates a table of "now" again, because the kept answer is no longer the present one.
    void open(const InspectionTarget& target) override;
    void show(const InspectionTarget& what) override { setNode(what.node); }
    QString node() const { return m_node; }
    /// Another lab: answers and running questions are gone, expressions stay.
    void clear() override;
    ExpressionEditor* editor() const { return m_editor; }
    AnswerTable* table() const { return m_table; }
    RangeChart* chart() const { return m_chart; }
    bool isRunning() const;

    /// Puts the text into the editor and evaluates it.
    void ask(const QString& expression);
    /// The same as a chart.
    void draw(const QString& expression, const RangeFields& range);

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setNode(const QString& node);
    void learnLanguage();

    enum View { Table, Chart, ViewCount };

    /// What the page knows of one node.
    struct NodeState {
        QString text;
        View view = Table;
        RangeFields range;
        bool stacked = false;
        std::array<QueryAnswerPtr, ViewCount> answers; ///< the last ones; null where nothing was asked
        quint64 request = 0;                           ///< of the running question; 0: none
        QueryQuestion asked;                           ///< the running one
        QElapsedTimer since;
    };

    // How it looks: query_page_layout.cpp.
    void makeEditor(QVBoxLayout* column);
    void makeCommands(QVBoxLayout* column);
    void makeTimeRow(QVBoxLayout* column);
    void makeStatus(QVBoxLayout* column);
    void makeAnswer(QVBoxLayout* column);
    QWidget* makeMessagePage();
    void applyTheme();
    void fillHistoryMenu();

    NodeState& state() { return m_states[m_node]; }
    void keepFields();
    void advanceLiveChart();
    void evaluate();
    Result<void> setTimes(QueryQuestion& question, const RangeFields& fields) const;
    void cancel();
    void dropRequest(NodeState& state);
    void send(const QueryQuestion& question);
    void receive(const QString& node, quint64 generation, const QueryAnswerPtr& answer);
    void showState();
    void showRunning();
    void showAnswer();
    void showFault();
    void showPage(QWidget* page);
    void showMessage(const QString& title, const QString& text, bool isError);
    void showExamples();
    void switchTo(View view);
    void stepHistory(int direction);
    void zoom(double start, double end);
    void changeRange(int direction);
    const lab::NodeView* nodeView() const;
    Time now() const;
    Time labStart() const;

    LabAccess& m_controller;
    QString m_node;
    Time m_nodeSince = zeroTime; ///< when it was started or stopped last
    QHash<QString, NodeState> m_states;
    ExpressionHistory m_history;
    SeriesNames* m_names = nullptr;
    QTimer m_runningTick;
    bool m_isChartLive = false;
    quint64 m_generation = 0; ///< of the labs

    ExpressionEditor* m_editor = nullptr;
    WrapLabel* m_fault = nullptr;
    QPushButton* m_evaluate = nullptr;
    QPushButton* m_cancel = nullptr;
    QToolButton* m_historyButton = nullptr;
    QMenu* m_historyMenu = nullptr;
    TabStrip* m_tabs = nullptr;
    QWidget* m_rangeBox = nullptr;
    NamedField* m_range = nullptr;
    QToolButton* m_shorter = nullptr;
    QToolButton* m_longer = nullptr;
    NamedField* m_end = nullptr;
    NamedField* m_step = nullptr;
    QToolButton* m_stacked = nullptr;
    QToolButton* m_labels = nullptr;
    QWidget* m_running = nullptr;
    QLabel* m_runningText = nullptr;
    WrapLabel* m_status = nullptr;
    QStackedWidget* m_pages = nullptr;
    AnswerTable* m_table = nullptr;
    QWidget* m_chartPage = nullptr;
    RangeChart* m_chart = nullptr;
    ChartLegend* m_legend = nullptr;
    QWidget* m_messagePage = nullptr;
    QLabel* m_messageTitle = nullptr;
    WrapLabel* m_message = nullptr;
    QWidget* m_examples = nullptr;
};

} // namespace halab::app
