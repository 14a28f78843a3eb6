#pragma once

#include "app/lab_window.h"

#include <QLineEdit>
#include <QListWidget>
#include <QPushButton>

namespace halab::test {

/// Waits for the question for an incident's evidence, and selects the first line with these words. Returns the button
/// that submits it, or nullptr.
inline QPushButton* selectEvidence(QWidget& page, const QString& words)
{
    const auto findPicker = [&] { return page.findChild<QWidget*>("evidencePicker"); };
    if (!QTest::qWaitFor([&] { return findPicker() != nullptr; }, waitTimeoutMs))
        return nullptr;
    findPicker()->findChild<QLineEdit*>()->setText(words);
    findPicker()->findChild<QListWidget*>()->setCurrentRow(0);
    return findPicker()->findChild<QPushButton*>("chooseEvidence");
}

} // namespace halab::test
