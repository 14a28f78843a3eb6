#pragma once

// An editor that offers words beneath its cursor: arrows walk through them, Enter and Tab take one, Esc closes the
// list, Ctrl+Space asks for it.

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
    /// A key that is meant for the list. False: the editor goes on with it.
    bool keyForOffers(const QKeyEvent& event);
    /// Shows the list beside the text at `position`.
    void showOffers(const QList<Completion>& offers, int position);
    /// Finds what may be written at the cursor, and shows it or closes the list.
    virtual void offer() = 0;
    /// Writes the chosen one.
    virtual void take(const Completion& chosen) = 0;
    /// Whether Enter means the chosen one, and not what it means in the text.
    virtual bool enterTakes(const QKeyEvent& event) const = 0;
    bool isAsked() const { return m_isAsked; } ///< by Ctrl+Space: helps also who has not begun a word
    bool hasWalked() const { return m_hasWalked; } ///< by the arrows, since the list opened
    void forgetWalk() { m_hasWalked = false; }

private:
    void accept();

    CompletionPopup* m_popup = nullptr; ///< owned by the window; made when first needed
    bool m_isAsked = false;
    bool m_hasWalked = false;
};

} // namespace halab::app
