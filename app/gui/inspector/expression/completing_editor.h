#pragma once

// The base class of editors with a completion popup. Arrow keys move through the list, Enter and Tab accept an entry,
// Esc closes the list, and Ctrl+Space opens it.

#include "gui/inspector/expression/completions.h"

#include <QPlainTextEdit>

class QKeyEvent;

namespace halab::app {

class CompletionPopup;

class CompletingEditor : public QPlainTextEdit {
    Q_OBJECT

public:
    using QPlainTextEdit::QPlainTextEdit;
    ~CompletingEditor() override;

    bool isPopupVisible() const;
    CompletionPopup* popup() const { return m_popup; }
    void closePopup();

protected:
    bool event(QEvent* event) override;
    /// Handles a key meant for the popup. Returns false if the editor should process it.
    bool handleCompletionKey(const QKeyEvent& event);
    /// Returns a cursor that selects the text between two document positions.
    QTextCursor cursorOver(qsizetype from, qsizetype to) const;
    /// Shows the popup next to the document position `position`.
    void showCompletions(const QList<Completion>& completions, int position);
    /// Computes the completions at the cursor, and shows them or closes the popup.
    virtual void offerCompletions() = 0;
    /// Inserts the chosen completion into the text.
    virtual void insertCompletion(const Completion& chosen) = 0;
    /// Returns true if this Enter press accepts the selected completion instead of having its normal effect.
    virtual bool enterAcceptsCompletion(const QKeyEvent& event) const = 0;
    /// Returns true after Ctrl+Space, which shows completions even before a word is started.
    bool isCompletionRequested() const { return m_isCompletionRequested; }
    /// Returns true if the arrow keys were used since the popup opened.
    bool hasNavigatedPopup() const { return m_hasNavigatedPopup; }
    void resetPopupNavigation() { m_hasNavigatedPopup = false; }

private:
    void acceptCompletion();

    /// The popup that lists completions. It is created on first use and owned by the window.
    CompletionPopup* m_popup = nullptr;
    bool m_isCompletionRequested = false;
    bool m_hasNavigatedPopup = false;
};

} // namespace halab::app
