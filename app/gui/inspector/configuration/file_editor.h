#pragma once

// The editor for configuration files. Has line numbers, syntax highlighting, folding, an inline diff against the lab's
// version, and findings shown below their lines.

#include "gui/inspector/configuration/file_completions.h"
#include "gui/inspector/configuration/findings.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/inspector/configuration/line_folds.h"
#include "gui/inspector/expression/completing_editor.h"

#include <QHash>

#include <functional>

namespace halab::app {

class FindBar;
class LineNote;
class AnnotatedTextLayout;

class FileEditor : public CompletingEditor {
    Q_OBJECT

public:
    explicit FileEditor(QWidget* parent = nullptr);

    QString text() const;
    /// Shows a different file and clears the undo history.
    void loadText(const QString& text);
    /// Replaces the current file's text as one undo step. The cursor stays on its line.
    void replaceText(const QString& text);

    void showDifference(const LineDifference& difference);
    void showFindings(const QList<EditorFinding>& findings);
    const QList<EditorFinding>& findings() const { return m_findings; }
    /// Shows all findings, including those hidden on the line being edited.
    void showAllFindings();
    /// Moves the cursor to the next (1) or previous (-1) finding, wrapping around.
    void goToFinding(int direction);
    void goToLine(int line); ///< Selects and centres the 0-based line.
    /// Highlights the 0-based line that a step refers to, until the text changes. Puts the cursor at its end.
    void highlightLine(int line);
    /// Returns the folded blocks. A block unfolds when the cursor enters it.
    LineFolds folds() const { return foldsOf(*document()); }
    void setFolds(const LineFolds& folds);
    /// Folds or unfolds the block that starts at or contains a line. The argument is the 0-based line number.
    void toggleFold(int lineHeight);
    void applyFix(const EditorFinding& finding);
    /// Refreshes the PromQL completions after more series names have arrived.
    void onSeriesNamesLoaded();

    /// Sets the callback that returns the completions at a position. It is called on every keystroke.
    void setCompletionProvider(std::function<FileCompletions(int line, int column)> provider)
    {
        m_completionProvider = std::move(provider);
    }
    /// Sets the callback that returns help for the key at a position. The help is shown on hover and with F1.
    void setKeyHelpProvider(std::function<QString(int line, int column)> provider)
    {
        m_keyHelpProvider = std::move(provider);
    }

    /// The size limit for pasting text and dropping files.
    static constexpr int textLengthMax = 1'000'000;

Q_SIGNALS:
    void edited();
    void dropRejected(const QString& reason);
    void reloadRequested(); ///< Emitted on Ctrl+Enter.
    /// Emitted on a click in the gutter, to restore the lab's version of the lines around `line`.
    void revertHunkRequested(int line);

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
    void offerCompletions() override;
    void insertCompletion(const Completion& chosen) override;
    bool enterAcceptsCompletion(const QKeyEvent& event) const override;

private:
    friend class LineGutter;

    void applyTheme();
    void onTextChanged();
    void onCursorMoved();
    /// Underlines findings and highlights search matches.
    void updateExtraSelections();
    /// Reserves vertical space between the editor's lines, for the inline notes about findings and for showing deleted
    /// lines. Then positions the notes.
    void layoutNotes();
    void positionNotes();
    /// Applies a lint repair. Does nothing if the affected text has changed since it was linted, or if the repair is
    /// already applied.
    void repair(const EditorRepair& repair);
    bool isFindingVisible(const EditorFinding& finding) const;
    int gutterWidth() const;
    void paintGutter(QPainter& painter);
    void onGutterPressed(const QPoint& at);
    void paintFoldMarker(QPainter& painter, const QTextBlock& head, const QRect& bounds) const;
    void paintFoldedCount(QPainter& painter, const QTextBlock& head, const QRectF& bounds) const;
    bool foldHidesError(const QTextBlock& head) const;
    void updateFoldVisibility();
    void unfoldAtCursor();
    void unfoldNearSelection();
    void moveCursorSkippingFolds(QKeyEvent* event);
    /// Calls `visit` with each visible line and its rectangle, including the space reserved below it.
    void forEachVisibleLine(const std::function<void(const QTextBlock&, const QRectF&)>& visit) const;
    /// Moves, duplicates, deletes or comments lines. Returns false if `event` is not such a shortcut.
    bool handleLineShortcut(const QKeyEvent& event);
    /// Finds, replaces, or selects the next occurrence.
    void handleSearchShortcut(const QKeyEvent& event);
    void insertIndentedNewline();
    void indent(bool increase);
    void setTabMovesFocus(bool movesFocus);
    QString keyHelpFor(const QTextCursor& position) const;
    void showKeyHelp(const QTextCursor& position);
    void loadDroppedFile(const QList<QUrl>& files);

    /// The text layout, which reserves space below lines for the notes on findings. Owned by the document.
    AnnotatedTextLayout* m_layout = nullptr;
    QWidget* m_gutter = nullptr;
    FindBar* m_findBar = nullptr;
    QList<EditorFinding> m_findings;
    QList<LineNote*> m_notes; ///< The widgets that show findings below their lines, in the same order as m_findings.
    QHash<int, int> m_noteHeights; ///< The pixels reserved for notes, by line number.
    LineDifference m_difference;
    QString m_lastText; ///< The text at the last edited() signal or loadText() call.
    int m_highlightedLine = -1;
    /// The line that the user is typing in, or -1. Its findings stay hidden until the cursor leaves the line.
    int m_lineBeingEdited = -1;
    /// True while the editor handles the Up or Down key. These keys skip folded blocks instead of unfolding them.
    bool m_isSkippingFolds = false;
    std::function<FileCompletions(int, int)> m_completionProvider;
    std::function<QString(int, int)> m_keyHelpProvider;
    FileCompletions m_activeCompletions;
};

} // namespace halab::app
