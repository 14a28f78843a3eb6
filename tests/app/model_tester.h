#pragma once

// Checks the item models used in GUI tests against Qt's model contract.

class QCoreApplication;

namespace halab::test {

/// QAbstractItemModelTester walks all rows after every change, so it is detached from a model that exceeds this size.
inline constexpr int maxTestedRows = 200;

/// Attaches a QAbstractItemModelTester to the model of every item view that is shown from now on, and to the source
/// models behind it. A model that breaks Qt's contract then fails the test function that is running.
void installModelTesters(QCoreApplication& application);

} // namespace halab::test
