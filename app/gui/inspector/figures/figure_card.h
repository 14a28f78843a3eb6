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

/// A chart and its twin, a table, with what they say in a sentence: side by side, or one below the other where there is
/// little room.
class FigureCard : public QFrame {
    Q_OBJECT

public:
    /// Takes chart and table.
    FigureCard(const QString& title, LabChart* chart, FigureView* table, QWidget* parent = nullptr);

    void setTitle(const QString& title);
    void setSubtitle(const QString& text);
    /// A control beside the title.
    void addTool(QWidget* tool);

    struct Key {
        KeyLabel::Sign sign = KeyLabel::Sign::Line;
        QColor color;
        QString text;
    };
    void setKeys(const QList<Key>& keys);
    /// `first` is what matters, and what is read out before the table.
    void setWords(const QString& first, const QString& second);
    /// Instead of chart and table: why there is none. Empty: there is.
    void setNothing(const QString& text);
    /// Tables alone.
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
    QWidget* m_toolRow = nullptr; ///< beside the title, or below it
    QHBoxLayout* m_tools = nullptr;
    QPushButton* m_csv = nullptr;
    QWidget* m_body = nullptr;
    QBoxLayout* m_columns = nullptr; ///< chart with its keys | table with its words
    QWidget* m_left = nullptr;
    QWidget* m_keyRow = nullptr;
    QList<KeyLabel*> m_keys;
    WrapLabel* m_first = nullptr;
    WrapLabel* m_second = nullptr;
    WrapLabel* m_nothing = nullptr;
};

} // namespace halab::app
