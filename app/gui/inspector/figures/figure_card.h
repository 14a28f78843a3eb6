#pragma once

#include "gui/inspector/figures/key_label.h"

#include <QFrame>
#include <QList>

class QBoxLayout;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QVBoxLayout;

namespace halab::app {

class ElidedLabel;
class FigureView;
class LabChart;
class WrapLabel;

/// A card with a chart, a table of the same data and a summary. Chart and table are side by side, or stacked if the
/// card is narrow.
class FigureCard : public QFrame {
    Q_OBJECT

public:
    /// Takes ownership of `chart` and `table`.
    FigureCard(const QString& title, LabChart* chart, FigureView* table, QWidget* parent = nullptr);

    void setTitle(const QString& title);
    void setSubtitle(const QString& text);
    /// Adds a control next to the title.
    void addTool(QWidget* tool);

    struct Key {
        KeyLabel::Sign sign = KeyLabel::Sign::Line;
        QColor color;
        QString text;
    };
    void setKeys(const QList<Key>& keys);
    /// Sets the texts below the table. Screen readers announce `summary` before the table.
    void setWords(const QString& first, const QString& second);
    /// Shows `text` instead of the chart and table. An empty text shows them again.
    void setNothing(const QString& text);
    /// Hides the chart and its legend, leaving only the table.
    void setChartHidden(bool hidden);

Q_SIGNALS:
    void csvWanted();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeHead(const QString& title);
    void arrange();

    LabChart* m_chart;
    FigureView* m_table;
    QLabel* m_title = nullptr;
    ElidedLabel* m_subtitle = nullptr;
    QVBoxLayout* m_column = nullptr;
    QHBoxLayout* m_head = nullptr;
    QWidget* m_toolRow = nullptr; ///< Next to the title, or below it in a narrow card.
    QHBoxLayout* m_tools = nullptr;
    QPushButton* m_csv = nullptr;
    QWidget* m_body = nullptr;
    QBoxLayout* m_columns = nullptr; ///< Holds the chart with its legend, and the table with its summary.
    QWidget* m_left = nullptr;
    QWidget* m_keyRow = nullptr;
    QList<KeyLabel*> m_keys;
    WrapLabel* m_first = nullptr;
    WrapLabel* m_second = nullptr;
    WrapLabel* m_nothing = nullptr;
};

} // namespace halab::app
