#pragma once

// Checks the item models used in GUI tests against Qt's model contract.

class QCoreApplication;

namespace halab::test {

/// Largest row count for which a model keeps its QAbstractItemModelTester. The tester walks all rows after every
/// change, which is too slow for larger models.
inline constexpr int maxTestedRows = 200;

/// Makes the running test fail if an item model breaks Qt's model contract. Whenever an item view is shown, attaches a
/// QAbstractItemModelTester to the view's model and its source models. Skips models outside the halab namespace, and
/// models with more than maxTestedRows rows.
void installModelTesters(QCoreApplication& application);

} // namespace halab::test
