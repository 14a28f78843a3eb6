#pragma once

// A configuration file as text that can be changed: numbers, colours, a bar at lines that differ from the lab's file
// with the old lines struck through, and messages below the lines that they are about.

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
    /// Another file: nothing before it can be undone.
    void showText(const QString& text);
    /// The same file, as one step of undo; the cursor stays in its line.
    void replaceText(const QString& text);

    void showDifference(const LineDifference& difference);
    void showFindings(const QList<Finding>& findings);
    const QList<Finding>& findings() const { return m_findings; }
    /// Also of the line that is being written.
    void showAllFindings();
    /// To the next message, or with −1 to the one before.
    void goToFinding(int by);
    void goToLine(int line); ///< from 0; it is selected
    /// The line that a step is about, from 0: it has a colour until the text changes, and the cursor at its end.
    void pointAt(int line);
    /// Blocks of which only the first line is seen. They open where the cursor goes into them.
    LineFolds folds() const { return foldsOf(*document()); }
    void setFolds(const LineFolds& folds);
    /// The block that a line begins or stands in.
    void toggleFold(int line);
    void fix(const Finding& finding);
    /// More has become known of what is offered in an expression.
    void seriesArrived();

    /// What may be written at a place; asked at each key.
    void setCompletions(std::function<FileCompletions(int line, int column)> completions)
    {
        m_completions = std::move(completions);
    }
    /// What the key at a place means; shown to who points at it, and by F1.
    void setMeanings(std::function<QString(int line, int column)> meanings) { m_meanings = std::move(meanings); }

    /// Longer files are not taken from the clipboard or a drop.
    static constexpr int textMax = 1'000'000;

Q_SIGNALS:
    void edited();
    void dropRefused(const QString& why);
    void loadWanted(); ///< Ctrl+Enter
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
    void markText();
    /// Makes room below the lines for what stands there, and puts the notes into it.
    void arrangeNotes();
    void placeNotes();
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
    /// Calls for each line in sight with the place of its text and all below it.
    void eachLine(const std::function<void(const QTextBlock&, const QRectF&)>& use) const;
    bool editLines(const QKeyEvent& event);
    void beginLine();
    void indent(bool more);
    void setTabLeaves(bool leaves);
    QString meaningAt(const QTextCursor& place) const;
    void showMeaning(const QTextCursor& place);
    void takeFile(const QList<QUrl>& files);

    NotedLayout* m_layout = nullptr; ///< the document's
    QWidget* m_gutter = nullptr;
    FindBar* m_find = nullptr;
    QList<Finding> m_findings;
    QList<LineNote*> m_notes; ///< a finding each
    LineDifference m_difference;
    QString m_known; ///< the text that edited() was last told of
    int m_pointedLine = -1;
    int m_writtenLine = -1; ///< which nobody judges until it is left
    bool m_isWalking = false; ///< the cursor goes past what is folded
    std::function<FileCompletions(int, int)> m_completions;
    std::function<QString(int, int)> m_meanings;
    FileCompletions m_offered;
};

} // namespace halab::app
