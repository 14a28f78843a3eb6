#pragma once

// The base class of editors with a completion popup. Arrow keys move through the list, Enter and Tab accept an entry,
// Esc closes the list, and Ctrl+Space opens it.

#include "gui/inspector/expression/completions.h"

#include <QPlainTextEdit>

class QKeyEvent;

namespace halab::app {

class CompletionPopup;

class OfferingEditor : public QPlainTextEdit {
    Q_OBJECT

public:
    explicit OfferingEditor(QWidget* parent = nullptr);
    ~OfferingEditor() override;

    bool isOffering() const;
    CompletionPopup* popup() const { return m_popup; }
    void closePopup();

protected:
    bool event(QEvent* event) override;
    /// Handles a key meant for the popup. Returns false if the editor should process it.
    bool keyForOffers(const QKeyEvent& event);
    /// Shows the popup next to the document position `position`.
    void showOffers(const QList<Completion>& offers, int position);
    /// Computes the completions at the cursor, and shows them or closes the popup.
    virtual void offer() = 0;
    /// Inserts the chosen completion into the text.
    virtual void take(const Completion& chosen) = 0;
    /// Returns true if this Enter press accepts the selected completion instead of having its normal effect.
    virtual bool enterTakes(const QKeyEvent& event) const = 0;
    /// Returns true after Ctrl+Space, which shows completions even before a word is started.
    bool isAsked() const { return m_isAsked; }
    bool hasWalked() const { return m_hasWalked; } ///< Returns true if the arrow keys were used since the popup opened.
    void forgetWalk() { m_hasWalked = false; }

private:
    void accept();

    CompletionPopup* m_popup = nullptr; ///< Owned by the window; created on first use.
    bool m_isAsked = false;
    bool m_hasWalked = false;
};

} // namespace halab::app
