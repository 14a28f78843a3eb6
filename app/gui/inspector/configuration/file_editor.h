#pragma once

// The editor for configuration files. Has line numbers, syntax highlighting, folding, an inline diff against the lab's
// version, and findings shown below their lines.

#include "gui/inspector/configuration/file_completions.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/inspector/configuration/line_folds.h"
#include "gui/inspector/expression/offering_editor.h"

#include <functional>

namespace halab::app {

class FindBar;
class LineNote;
class NotedLayout;

class FileEditor : public OfferingEditor {
    Q_OBJECT

public:
    explicit FileEditor(QWidget* parent = nullptr);
    ~FileEditor() override;

    QString text() const;
    /// Shows a different file and clears the undo history.
    void showText(const QString& text);
    /// Replaces the current file's text as one undo step. The cursor stays on its line.
    void replaceText(const QString& text);

    void showDifference(const LineDifference& difference);
    void showFindings(const QList<Finding>& findings);
    const QList<Finding>& findings() const { return m_findings; }
    /// Shows all findings, including those hidden on the line being edited.
    void showAllFindings();
    /// Moves the cursor to the next (1) or previous (-1) finding, wrapping around.
    void goToFinding(int by);
    void goToLine(int line); ///< Selects and centres the 0-based line.
    /// Highlights the 0-based line that a step refers to, until the text changes. Puts the cursor at its end.
    void pointAt(int line);
    /// Returns the folded blocks. A block unfolds when the cursor enters it.
    LineFolds folds() const { return foldsOf(*document()); }
    void setFolds(const LineFolds& folds);
    /// Folds or unfolds the block that starts at or contains `line`.
    void toggleFold(int line);
    void fix(const Finding& finding);
    /// Refreshes the PromQL completions after more series names have arrived.
    void seriesArrived();

    /// Sets the callback that returns the completions at a position. It is called on every keystroke.
    void setCompletions(std::function<FileCompletions(int line, int column)> completions)
    {
        m_completions = std::move(completions);
    }
    /// Sets the callback that returns help for the key at a position. The help is shown on hover and with F1.
    void setMeanings(std::function<QString(int line, int column)> meanings) { m_meanings = std::move(meanings); }

    /// The size limit for pasting text and dropping files.
    static constexpr int textMax = 1'000'000;

Q_SIGNALS:
    void edited();
    void dropRefused(const QString& why);
    void loadWanted(); ///< Emitted on Ctrl+Enter.
    /// Emitted on a click in the gutter, to restore the lab's version of the lines around `line`.
    void putBackWanted(int line);

protected:
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void insertFromMimeData(const QMimeData* source) override;
    void offer() override;
    void take(const Completion& chosen) override;
    bool enterTakes(const QKeyEvent& event) const override;

private:
    friend class LineGutter;

    void applyTheme();
    void textEdited();
    void cursorMoved();
    /// Underlines findings and highlights search matches.
    void markText();
    /// Reserves space below lines for notes and removed lines, then positions the notes.
    void arrangeNotes();
    void placeNotes();
    /// Applies a lint repair, unless the text has changed since it was linted.
    void repair(const Repair& repair);
    bool isShown(const Finding& finding) const;
    int gutterWidth() const;
    void paintGutter(QPainter& painter);
    void pressGutter(const QPoint& at);
    void paintFold(QPainter& painter, const QTextBlock& head, const QRect& place) const;
    void paintFoldedCount(QPainter& painter, const QTextBlock& head, const QRectF& place) const;
    bool hidesError(const QTextBlock& head) const;
    void arrangeFolds();
    void openAtCursor();
    void openTouched();
    void walk(QKeyEvent* event);
    /// Calls `visit` with each visible line and its rectangle, including the space reserved below it.
    void eachLine(const std::function<void(const QTextBlock&, const QRectF&)>& use) const;
    /// Moves, duplicates, deletes or comments lines. Returns false if `event` is not such a shortcut.
    bool editLines(const QKeyEvent& event);
    void beginLine();
    void indent(bool more);
    void setTabLeaves(bool leaves);
    QString meaningAt(const QTextCursor& place) const;
    void showMeaning(const QTextCursor& place);
    void takeFile(const QList<QUrl>& files);

    NotedLayout* m_layout = nullptr; ///< Owned by the document.
    QWidget* m_gutter = nullptr;
    FindBar* m_find = nullptr;
    QList<Finding> m_findings;
    QList<LineNote*> m_notes; ///< One for each entry of m_findings.
    LineDifference m_difference;
    QString m_known; ///< The text at the last edited() signal or loadText() call.
    int m_pointedLine = -1;
    int m_writtenLine = -1; ///< Its findings are hidden until the cursor leaves it; -1 if none.
    bool m_isWalking = false; ///< Set during Up and Down, which must not unfold blocks.
    std::function<FileCompletions(int, int)> m_completions;
    std::function<QString(int, int)> m_meanings;
    FileCompletions m_offered;
};

} // namespace halab::app
