#pragma once

// A file of an export to read: lines that the export has added or changed are marked, and the reason stands beside
// them, or below them where there is no room.

#include "deploy/line.h"

#include <QTextEdit>

namespace halab::app {

class ReasonedText : public QTextEdit {
    Q_OBJECT

public:
    explicit ReasonedText(QWidget* parent = nullptr);

    /// `isNew`: all lines are the export's own, and those are marked that have a reason.
    void show(const QString& path, const deploy::Lines& lines, bool isNew);
    void setReasonsShown(bool shown);
    /// The file as it will be written.
    QString text() const { return m_text; }
    /// To the next mark, or with −1 to the one before.
    void goToMark(int by);

    /// Lines that belong together, with why they are there.
    struct Mark {
        int first = 0, last = 0; ///< of the file, from 0
        QString reason;
        bool isMeasured = false;
        bool isChanged = false;
    };
    const QList<Mark>& marks() const { return m_marks; }
    /// "lines 5 to 6, added. Without it …"
    QString spoken(const Mark& mark) const;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    QMimeData* createMimeDataFromSelection() const override;

private:
    friend class TextMargin;

    void fill();
    void arrange();
    void placeMargins();
    bool hasColumn() const;
    int gutterWidth() const;
    int markAt(int line) const;
    QRect placeOfLines(int first, int last) const;
    void paintNumbers(QPainter& painter, int width) const;
    void paintReasons(QPainter& painter, int width) const;
    void light(int mark);

    QString m_path, m_text;
    QStringList m_lines;
    QList<Mark> m_marks;
    QList<int> m_lineOfBlock; ///< −1: a reason below its lines
    QList<int> m_blockOfLine;
    bool m_isShowing = true; ///< reasons and marks
    bool m_hadColumn = false;
    int m_lit = -1; ///< the mark that the pointer or the keyboard is at
    QWidget* m_numbers = nullptr;
    QWidget* m_reasons = nullptr;
};

} // namespace halab::app
