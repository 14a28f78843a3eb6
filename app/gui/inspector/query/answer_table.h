#pragma once

#include "gui/inspector/query/answer_model.h"

#include <QTableView>

namespace halab::app {

/// The table of an answer: sorted by a click on a head, copied with Ctrl+C, the rest in its menu. Short answers show the
/// whole text of a series on several lines; long ones keep one line a row, so that ten thousand rows scroll as ten do.
class AnswerTable : public QTableView {
    Q_OBJECT

public:
    explicit AnswerTable(QWidget* parent = nullptr);

    AnswerModel* answer() const { return m_model; }
    /// After the model has another answer.
    void fit();
    /// The series' texts stand on as many lines as they need.
    bool isWrapped() const;
    /// The selected rows (all, where none is), or all, as lines of columns divided by tabs, with a head.
    QString asText(bool all) const;

    static constexpr int wrappedRowsMax = 200;

Q_SIGNALS:
    void selectorWanted(const QString& selector); ///< to be put into the editor

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    int sizeHintForColumn(int column) const override;

private:
    void decideScrollBar();
    int valueWidthMax(int width) const;
    int seriesWidth(int width) const;
    int heightOf(int row, int seriesWidth) const;
    void applyTheme();
    void showMenu(const QPoint& globalPosition);

    AnswerModel* m_model = nullptr;
};

} // namespace halab::app
